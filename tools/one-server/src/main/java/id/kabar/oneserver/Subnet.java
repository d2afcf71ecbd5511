package id.kabar.oneserver;

import static id.kabar.oneserver.Question.require;

import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A range of IPv4 addresses. */
record Subnet(int address, int prefix) {

  static final String CIDR = "(\\d{1,3}\\.){3}\\d{1,3}/\\d\\d?";
  static final List<Subnet> PRIVATE =
      List.of(of("10.0.0.0/8"), of("172.16.0.0/12"), of("192.168.0.0/16"));

  static Subnet of(String cidr) {
    String[] parts = cidr.split("/", 2);
    byte[] address = Inet4Address.ofLiteral(parts[0]).getAddress();
    return new Subnet(ByteBuffer.wrap(address).getInt(), Integer.parseInt(parts[1]));
  }

  /** Reads an owner's choice. A public range would hide its real hosts from this machine. */
  static Subnet usable(String text) {
    String fix =
        "Write the first address of a range inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16, and a size from /16 to /28, such as 10.83.7.0/24.";
    require(text.matches("((25[0-5]|2[0-4]\\d|1?\\d?\\d)[./]){4}(1[6-9]|2[0-8])"), fix);
    require(text.matches(CIDR), fix);
    Subnet subnet = of(text);
    require(subnet.address << subnet.prefix == 0 && subnet.overlaps(PRIVATE), fix);
    return subnet;
  }

  boolean overlaps(List<Subnet> others) {
    return others.stream()
        .anyMatch(it -> (address ^ it.address) >>> (32 - Math.min(prefix, it.prefix)) == 0);
  }

  /** Its /24 ranges. */
  Stream<Subnet> split() {
    return IntStream.range(0, 1 << (24 - prefix)).mapToObj(i -> new Subnet(address + (i << 8), 24));
  }

  @Override
  public String toString() {
    return Inet4Address.ofLiteral(Integer.toUnsignedString(address)).getHostAddress()
        + "/"
        + prefix;
  }
}

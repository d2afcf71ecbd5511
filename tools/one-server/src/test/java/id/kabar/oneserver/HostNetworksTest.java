package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostNetworksTest {

  private static final String ROUTES =
      """
      Main:
        +-- 10.0.0.0/8 3 0 4
           |-- 0.0.0.0
              /1 universe UNICAST
              /0 universe UNICAST
           |-- 10.0.0.0
              /32 link BROADCAST
              /9 link UNICAST
      """;
  private static final String NETWORKS =
      "host\nbridge 10.128.0.0/10 10.128.0.1 fd00::/64 fd00::1\n";

  private final HostNetworks host = new HostNetworks(ROUTES, NETWORKS, "");

  @Test
  void avoidsRoutesNetworksAndPools() {
    assertThat(new HostNetworks(ROUTES, NETWORKS + "shop 10.192.0.0/10", "").choose(""))
        .matches("172\\.16\\.\\d+\\.0/24");
    assertThat(new HostNetworks(ROUTES, NETWORKS, "10.192.0.0/10 172.16.0.0/12").choose(""))
        .startsWith("192.168.");
  }

  @Test
  void namesTheOptionIfNothingIsFree() {
    var full = new HostNetworks(ROUTES, NETWORKS, "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> full.choose(""))
        .withMessageContaining("--subnet");
    assertThat(full.choose("10.200.0.0/24")).isEqualTo("10.200.0.0/24");
  }

  @Test
  void choosesWithoutDockerOrRoutes() {
    assertThat(Subnet.usable(new HostNetworks("", "", "").choose("")).prefix()).isEqualTo(24);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.127.255.0/24", "10.128.0.0/16"})
  void rejectsARequestedSubnetThatIsInUse(String subnet) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> host.choose(subnet))
        .withMessageContaining("overlaps");
  }

  @Test
  void findsTheAddressOfAMovedBridge() {
    assertThat(host.gateway()).isEqualTo("10.128.0.1");
  }
}

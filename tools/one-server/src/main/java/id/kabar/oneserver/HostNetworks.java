package id.kabar.oneserver;

import static id.kabar.oneserver.Question.require;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Finds a subnet for Kabar's containers that this machine does not use. What is unknown is empty.
 *
 * @param routes the kernel's fib_trie, which also has the routing tables of VPNs
 * @param networks a line for each Docker network: its name, then each subnet and gateway
 * @param pools the ranges that the owner has configured for Docker's new networks
 */
record HostNetworks(String routes, String networks, String pools) {

  private static final String DEFAULT_POOLS =
      "172.17.0.0/16 172.18.0.0/15 172.20.0.0/14 172.24.0.0/13 192.168.0.0/16";

  static HostNetworks read() {
    return new HostNetworks(
        output("cat /proc/net/fib_trie"),
        output(
            "docker network inspect -f '{{.Name}}{{range .IPAM.Config}} {{.Subnet}} {{.Gateway}}{{end}}' $(docker network ls -q)"),
        output("docker info -f '{{range .DefaultAddressPools}}{{.Base}} {{end}}'"));
  }

  /** Ignores the exit code: Docker prints the other networks if one has just been removed. */
  private static String output(String script) {
    try {
      return Programs.run(Path.of("/"), List.of("sh", "-c", script), Duration.ofSeconds(30))
          .output();
    } catch (ServerFailed e) {
      Terminal.error("warning: %s", Terminal.lines(e.getMessage()));
      return "";
    }
  }

  /** Returns the requested subnet, or a random one if the request is empty. */
  String choose(String requested) {
    if (routes.isBlank() || networks.isBlank()) {
      Terminal.error(
          "warning: cannot read %s, so Kabar's subnet may overlap one. See docs/guides/one-server.md#change-the-subnet.",
          routes.isBlank() ? "this machine's routes and networks" : "Docker's networks");
    }
    List<Subnet> pooled = subnetsIn(pools.isBlank() ? DEFAULT_POOLS : pools);
    if (!requested.isEmpty()) {
      require(!uses(requested), "--subnet overlaps a route or Docker network. Choose another.");
      if (subnetsIn(requested).stream().anyMatch(it -> it.overlaps(pooled))) {
        Terminal.error(
            "warning: Kabar's subnet is in Docker's address pools. Kabar cannot start if Docker gives that range to another network.");
      }
      return requested;
    }
    List<Subnet> used = used();
    List<Subnet> free =
        Subnet.PRIVATE.stream()
            .flatMap(Subnet::split)
            .filter(it -> !it.overlaps(used) && !it.overlaps(pooled))
            .toList();
    require(
        !free.isEmpty(),
        "Every private subnet is routed or in Docker's pools. Name one with init's --subnet, or for a restore as KABAR_SUBNET in .env.");
    return free.get(new Random().nextInt(free.size())).toString();
  }

  boolean uses(String subnet) {
    return subnetsIn(subnet).stream().anyMatch(it -> it.overlaps(used()));
  }

  /** Whether Docker has listed its networks, and this one is not among them. */
  boolean lacks(String network) {
    return !networks.isBlank() && networks.lines().noneMatch(it -> it.startsWith(network + " "));
  }

  /** The address behind host.docker.internal. */
  String gateway() {
    var bridge = Pattern.compile("(?m)^bridge \\S+ (\\d+\\.\\S+)").matcher(networks);
    return bridge.find() ? bridge.group(1) : "172.17.0.1";
  }

  /** In the trie, the prefixes of an address follow it, the widest last. */
  private List<Subnet> used() {
    String leaves = routes.replaceAll("\\+--.*", "").replaceAll("(?:\\s+(/\\d+) .*)+", "$1");
    return subnetsIn(leaves + " " + networks);
  }

  /** Without default routes, which a VPN splits into parts such as 0.0.0.0/1. */
  private static List<Subnet> subnetsIn(String text) {
    var found = Pattern.compile(Subnet.CIDR).matcher(text).results();
    return found.map(it -> Subnet.of(it.group())).filter(it -> it.prefix() >= 8).toList();
  }
}

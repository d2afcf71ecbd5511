package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

/** The commands that must work on Compose and kind as they do on the local stack. */
record SameCommands(Shell shell, String platform) {

  void assertDemoPaysAnOrderThatTopicShows() {
    String demo = run("./kabar demo --orders 1");

    assertThat(demo).contains("Orders paid: 1, emails: 1", "pay to Kafka");
    String order =
        demo.lines()
            .filter(line -> line.contains(" ms "))
            .findFirst()
            .orElseThrow()
            .split(" ", -1)[0];
    assertThat(run("./kabar topic order.paid --last 1")).contains("key " + order);
  }

  void assertPsqlOpensEachDatabaseAsItsOwner() {
    String query = " -c \"select current_user || '@' || current_database()\"";
    Map.of(
            "orders", "order_service@orders",
            "notifications --built-in", "notification_service@notifications",
            "shop", "postgres@shop")
        .forEach(
            (database, session) ->
                assertThat(run("./kabar psql " + database + query)).contains(session));
  }

  void assertEveryChaosScriptPasses() {
    String output = run("chaos/all");

    System.out.println(output);
    assertThat(output).contains("\n0 failed.", "PASS all on " + platform);
    assertThat(run("./kabar topic order.paid.DLT")).contains("dead-letter-cause=POISON");
  }

  private String run(String command) {
    return shell.run(command + " --on " + platform);
  }
}

package id.kabar.localstack.command;

import id.kabar.operatorcli.deployment.Platform;
import java.util.Locale;

/** The commands that manage the local stack's processes, and their forms on Compose and kind. */
enum ProcessCommand {
  LOGS("logs SERVICE", kubectl("logs --prefix --tail 50 -l app.kubernetes.io/name=SERVICE")),
  SCALE("up -d --wait --scale SERVICE=COUNT", scaleTo("COUNT")),
  STOP("stop SERVICE", scaleTo("0")),
  START("start SERVICE", scaleTo("1")),
  KILL(
      "kill SERVICE",
      kubectl("delete pod POD") + ", which sends SIGTERM, or a script in chaos/ for a crash"),
  FREEZE("pause SERVICE", "`chaos/freeze-relay`, because kubectl cannot suspend a pod"),
  THAW("unpause SERVICE", kubectl("delete pod POD") + " to replace a suspended pod"),
  DOWN("down", "`k8s/kind/down.sh`, which deletes the cluster and its data");

  private final String onCompose;
  private final String onKind;

  ProcessCommand(String compose, String onKind) {
    this.onCompose = "`docker compose %s`".formatted(compose);
    this.onKind = onKind;
  }

  static ProcessCommand named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  String adviceFor(Platform platform) {
    return "Kabar is running on %s, and `kabar %s` manages only the local stack. Use %s."
        .formatted(
            platform,
            name().toLowerCase(Locale.ROOT),
            platform == Platform.KIND ? onKind : onCompose);
  }

  private static String scaleTo(String count) {
    return kubectl("scale deployment/SERVICE --replicas " + count)
        + "; Kafka and the databases are statefulsets";
  }

  private static String kubectl(String arguments) {
    return "`kubectl --context kind-kabar -n kabar-demo %s`".formatted(arguments);
  }
}

package id.kabar.operatorcli.deployment;

import java.util.Locale;

/** The ways in which all of Kabar runs on one machine, each with the command that starts it. */
public enum Platform {
  LOCAL("./kabar up"),
  COMPOSE("docker compose up -d --wait"),
  KIND("k8s/kind/up.sh");

  private final String startedBy;

  Platform(String startedBy) {
    this.startedBy = startedBy;
  }

  public String startedBy() {
    return startedBy;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

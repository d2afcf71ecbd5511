package id.kabar.operatorcli.deployment;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Selects the deployment that a command acts on. */
public class DeploymentOption {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--on",
      paramLabel = "local|compose|kind",
      description = "Deployment on this machine; required only if several are running.")
  private @Nullable Platform platform;

  /** The remote deployment if one is selected, otherwise the one on this machine. */
  public final Deployment deployment() {
    TargetOptions target = kabar().target();
    if (platform != null && target.isExplicit()) {
      throw new IllegalArgumentException(
          "--on selects a deployment on this machine and cannot be combined with remote options.");
    }
    return platform == null && target.selectedBy(kabar().environment()).isPresent()
        ? target.resolve(kabar().environment())
        : kabar().localDeployment(platform);
  }

  /** Whether the user has named a deployment, instead of taking the one that is running. */
  public final boolean isSelected() {
    return platform != null || kabar().target().selectedBy(kabar().environment()).isPresent();
  }

  protected final @Nullable Platform platform() {
    return platform;
  }

  public final GlobalOptions kabar() {
    return (GlobalOptions) command.root().userObject();
  }
}

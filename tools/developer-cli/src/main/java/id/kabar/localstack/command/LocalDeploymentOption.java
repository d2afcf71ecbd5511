package id.kabar.localstack.command;

import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.localstack.deployment.StackDeployment;
import id.kabar.oneserver.ServerFolder;
import id.kabar.operatorcli.deployment.DeploymentOption;
import java.util.Optional;

/** Selects the deployment of a command that works only on this machine. */
public final class LocalDeploymentOption extends DeploymentOption {

  Optional<ServerFolder> server() {
    return ((LocalCli) kabar()).selectedServer(platform());
  }

  /** Without {@code --on}, a running local stack wins over Compose and kind. */
  LocalDeployment preferringLocalStack() {
    var local = new StackDeployment(((LocalCli) kabar()).stack());
    return platform() == null && local.runs() ? local : localDeployment();
  }

  public LocalDeployment localDeployment() {
    return ((LocalCli) kabar()).demoDeployment(platform());
  }
}

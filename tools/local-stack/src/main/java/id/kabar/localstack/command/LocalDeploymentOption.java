package id.kabar.localstack.command;

import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.oneserver.ServerFolder;
import id.kabar.operatorcli.deployment.DeploymentOption;
import java.util.Optional;

/** Selects the deployment of a command that works only on this machine. */
public final class LocalDeploymentOption extends DeploymentOption {

  Optional<ServerFolder> server() {
    return ((LocalCli) kabar()).selectedServer(platform());
  }

  public LocalDeployment localDeployment() {
    return ((LocalCli) kabar()).demoDeployment(platform());
  }
}

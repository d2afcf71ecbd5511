package id.kabar.localstack.deployment;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.deployment.Platform;
import java.net.URI;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The processes of the local stack. */
public record StackDeployment(LocalStack stack) implements LocalDeployment {

  @Override
  public Platform platform() {
    return Platform.LOCAL;
  }

  @Override
  public boolean runs() {
    return stack.isRunning();
  }

  @Override
  public URI url(Service service) {
    int port =
        stack.instances(service).stream()
            .filter(each -> each.process().filter(it -> !it.isFrozen()).isPresent())
            .max(Comparator.comparing(ServerProcess::isReady)) // any ready instance will do
            .map(ServerProcess::port)
            .orElseGet(() -> stack.port(service));
    return URI.create("http://localhost:" + port);
  }

  @Override
  public String operatorPassword() {
    return stack.operatorPassword();
  }

  @Override
  public @Nullable String token() {
    String issued = stack.folder().token(null);
    return issued == null ? LocalDeployment.super.token() : issued;
  }

  @Override
  public Optional<Long> freeDataBytes() {
    return Optional.of(stack.home().toFile().getUsableSpace());
  }

  @Override
  public String kafka() {
    return stack.bootstrapServers();
  }

  @Override
  public String jdbcUrl(String database) {
    return stack.jdbcUrl(database);
  }

  @Override
  public String password(String database, String role) {
    return role;
  }

  @Override
  public boolean usesStub() {
    return stack.folder().externalProvider().isEmpty();
  }
}

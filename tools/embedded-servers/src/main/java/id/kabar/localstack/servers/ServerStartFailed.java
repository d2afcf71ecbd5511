package id.kabar.localstack.servers;

import id.kabar.serviceclient.ServerFailed;

/** A server exited or timed out during startup. CI may retry a test that fails with this. */
final class ServerStartFailed extends ServerFailed {

  ServerStartFailed(String message) {
    super(message);
  }
}

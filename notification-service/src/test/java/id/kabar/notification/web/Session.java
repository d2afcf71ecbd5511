package id.kabar.notification.web;

import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * A browser's session at one instance.
 *
 * @param cookie as {@code name=value}
 */
record Session(ServiceClient instance, String cookie) {

  static Session start(ServiceClient instance, String name, String password) {
    Response response = submit(instance, name, password).expect(204);
    String cookie = response.headers().firstValue("Set-Cookie").orElseThrow();
    return new Session(instance, cookie.substring(0, cookie.indexOf(';')));
  }

  static Response submit(ServiceClient instance, String name, String password) {
    return send(
        instance.with("Content-Type", "application/x-www-form-urlencoded"),
        "POST",
        "/login",
        "username=" + name + "&password=" + password);
  }

  /** Sends only the client's own headers, without the defaults for JSON. */
  static Response send(ServiceClient client, String method, String path, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(client.service() + path))
            .timeout(client.timeout())
            .method(method, BodyPublishers.ofString(body));
    client.headers().forEach(request::header);
    try {
      HttpResponse<String> response = client.http().send(request.build(), BodyHandlers.ofString());
      return new Response(path, response.statusCode(), response.headers(), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  Session at(ServiceClient other) {
    return new Session(other, cookie);
  }

  ServiceClient client() {
    return instance.with("Cookie", cookie);
  }

  int status(String path) {
    return client().call("GET", path, null).status();
  }

  String id() {
    return cookie.substring(cookie.indexOf('=') + 1, cookie.lastIndexOf('.'));
  }
}

package id.kabar.orders.shopoutbox.reading;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate that is valid for localhost, and not for 127.0.0.1. */
record ServerCertificate(Path file, Path key) {

  static ServerCertificate in(Path folder) {
    ExternalProgram.require("openssl");
    String command =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout key.pem -out ca.pem";
    Programs.output(folder, List.of(command.split(" ", -1)));
    return new ServerCertificate(folder.resolve("ca.pem"), folder.resolve("key.pem"));
  }

  /** Lets Java trust it like a public authority, until the result is closed. */
  AutoCloseable trustByDefault() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream pem = Files.newInputStream(file)) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext trusting = SSLContext.getInstance("TLS");
    trusting.init(null, trust.getTrustManagers(), null);
    SSLContext original = SSLContext.getDefault();
    SSLContext.setDefault(trusting);
    return () -> SSLContext.setDefault(original);
  }
}

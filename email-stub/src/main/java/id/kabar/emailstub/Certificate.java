package id.kabar.emailstub;

import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;

/** A self-signed certificate for localhost, generated at each start. */
final class Certificate {

  private Certificate() {}

  static SSLContext selfSigned() {
    HeldCertificate localhost =
        new HeldCertificate.Builder()
            .commonName("localhost")
            .addSubjectAlternativeName("localhost")
            .addSubjectAlternativeName("127.0.0.1")
            .duration(365, TimeUnit.DAYS)
            .build();
    return new HandshakeCertificates.Builder().heldCertificate(localhost).build().sslContext();
  }
}

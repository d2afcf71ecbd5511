package id.kabar.containertests;

import okhttp3.tls.HeldCertificate;

/** A certificate authority for one test. Certificates and keys are returned as PEM. */
final class Certificates {

  private final HeldCertificate authority =
      new HeldCertificate.Builder().commonName("ca").certificateAuthority(0).rsa2048().build();

  /** A certificate, and its key in PKCS #8. */
  record Identity(String certificate, String key) {}

  /** The authority's own certificate. */
  String authority() {
    return authority.certificatePem();
  }

  /** Issues a certificate that is valid for the given host names. */
  Identity issue(String name, String... hosts) {
    var builder = new HeldCertificate.Builder().commonName(name).signedBy(authority).rsa2048();
    for (String host : hosts) {
      builder.addSubjectAlternativeName(host);
    }
    HeldCertificate issued = builder.build();
    return new Identity(issued.certificatePem(), issued.privateKeyPkcs8Pem());
  }
}

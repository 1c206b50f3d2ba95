package dev.keelson.acceptance.kube;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Bytes over TLS to an API server: for what no tool would send. */
public final class TlsClient {
  private static final int PATIENCE_MILLIS = 90_000;

  private TlsClient() {}

  /** Trusts the server's authority, and shows no certificate. */
  static SSLContext trusting(ApiProcess server) throws IOException, GeneralSecurityException {
    return trusting(server.authority());
  }

  /** Trusts the certificates in a file, and shows no certificate. */
  public static SSLContext trusting(Path authority) throws IOException, GeneralSecurityException {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (var in = Files.newInputStream(authority)) {
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }

  /** Connected; reads give up after a time far above what any answer takes. */
  static SSLSocket connect(ApiProcess server) throws IOException, GeneralSecurityException {
    var socket = (SSLSocket) trusting(server).getSocketFactory().createSocket("127.0.0.1", server.port());
    socket.setSoTimeout(PATIENCE_MILLIS);
    return socket;
  }

  static void send(SSLSocket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().flush();
  }

  /** Up to and with the empty line. */
  static String head(SSLSocket socket) throws IOException {
    var head = new StringBuilder();
    while (!head.toString().endsWith("\r\n\r\n")) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        break;
      }
      head.append((char) next);
    }
    return head.toString();
  }
}

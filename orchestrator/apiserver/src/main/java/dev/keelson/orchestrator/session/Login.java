package dev.keelson.orchestrator.session;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.authn.Credential;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;

/** The content of a session or a ticket. Only a session has a {@linkplain dev.keelson.console.PageKey page key}. */
record Login(String user, Credential credential, String pageKey, Instant expires) {
  private static final ObjectMapper JSON = new ObjectMapper();

  byte[] encode() {
    try {
      var json = JSON.createObjectNode().put("user", user).put("token", credential.token())
          .put("pageKey", pageKey).put("expires", expires.toEpochMilli());
      var chain = json.putArray("chain");
      for (var certificate : credential.chain()) {
        chain.add(certificate.getEncoded());
      }
      return JSON.writeValueAsBytes(json);
    } catch (IOException | CertificateException broken) {
      throw new IllegalStateException("failed to encode a console session", broken);
    }
  }

  static Login decode(byte[] bytes) {
    try {
      var json = JSON.readTree(bytes);
      var chain = new ArrayList<X509Certificate>();
      for (var der : json.path("chain")) {
        chain.add((X509Certificate) CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der.binaryValue())));
      }
      return new Login(json.path("user").asText(), new Credential(json.path("token").asText(), chain),
          json.path("pageKey").asText(), Instant.ofEpochMilli(json.path("expires").asLong()));
    } catch (IOException | CertificateException broken) {
      throw new IllegalStateException("failed to decode a console session", broken);
    }
  }
}

package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Product;
import dev.keelson.orchestrator.pki.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * What a server adds to the report of its member.
 *
 * @param address the server's address in the endpoints of the service {@code kubernetes}
 * @param servingCertificate the file in {@code --tls-cert-file}
 */
public record ServerFacts(
    String address, int port, Path certDir, Optional<Path> servingCertificate, InstantSource clock) {
  private static final String SERVING = "apiserver";
  private static final List<String> CERTIFICATES =
      List.of("ca", SERVING, "etcd/ca", "etcd/peer", "front-proxy-ca", "front-proxy-client");

  String url() {
    return "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
  }

  public void addTo(ObjectNode report) {
    report.put("version", Product.version()).put("address", address).put("port", port)
        .put("time", clock.instant().toString());
    var certificates = report.putArray("certificates");
    for (var name : CERTIFICATES) {
      // Read each time, because they are renewed while the server runs.
      var file = servingCertificate.filter(_ -> name.equals(SERVING)).orElse(certDir.resolve(name + ".crt"));
      if (Files.exists(file)) {
        var entry = certificates.addObject().put("name", name);
        try {
          entry.put("expires", Certificates.read(file).getFirst().getNotAfter().toInstant().toString());
        } catch (IOException unreadable) {
          entry.put("error", unreadable.getMessage());
        }
      }
    }
  }
}

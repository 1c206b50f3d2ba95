package dev.keelson.orchestrator.openapi;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;

/** Computes the hash of a document from its input, before the document is created. */
final class Fingerprint {
  private final byte[] tables;

  /** {@code tables} are the static inputs of all documents, such as types and descriptions. */
  Fingerprint(byte[]... tables) {
    var digest = Sha256.newDigest();
    for (var table : tables) {
      digest.update(table);
    }
    this.tables = digest.digest();
  }

  /** Returns the hash of a document that describes {@code resources}; {@code more} identifies its other content. */
  String of(Collection<Resource> resources, String more) {
    var digest = Sha256.newDigest();
    digest.update(tables);
    digest.update(more.getBytes(StandardCharsets.UTF_8));
    for (var resource : resources) {
      var row = resource + " " + resource.names() + resource.place() + resource.verbs().stream().sorted().toList()
          + resource.subresources()
          + resource.custom().map(custom -> custom.listKind() + custom.selectableFields()).orElse("");
      digest.update(row.getBytes(StandardCharsets.UTF_8));
      resource.custom().map(custom -> custom.published().digest().getBytes(StandardCharsets.UTF_8))
          .ifPresent(digest::update);
    }
    return HexFormat.of().withUpperCase().formatHex(digest.digest());
  }
}

package dev.keelson.orchestrator.operations.witness;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.operations.status.ServerFacts;
import java.nio.file.Path;

/** Adds a witness's fields to the report of its member. Thread-safe. */
public record WitnessReport(ServerFacts facts, Path dataDirectory) {
  public void addTo(ObjectNode report) {
    facts.addTo(report);
    report.put("witness", true).remove("port");
    var manifests = dataDirectory.resolve("manifests");
    var files = manifests.toFile().list();
    if (files != null && files.length > 0) {
      report.withArrayProperty("manifests").addObject().put("file", manifests.toString()).put("state", "failed")
          .put("message", "a witness applies no manifests: move the files to a server");
    }
  }
}

package dev.keelson.orchestrator.operations.certs;

import dev.keelson.orchestrator.pki.KeyRotation;
import dev.keelson.orchestrator.pki.NodeRotation;
import java.io.IOException;
import java.util.List;

/** A key that can be rotated, and the API objects that depend on it. */
interface RotatedKey {
  /** The subcommand of {@code keelson certs}. */
  String command();

  /** The flags that replace the generated files with the operator's. */
  List<String> operatorFlags();

  KeyRotation files();

  NodeRotation nodes();

  /** Returns the key ID that up-to-date nodes report. */
  String id();

  /**
   * Makes the API objects match this server's keys.
   *
   * @return notes for the operator
   */
  List<String> publish(KeyRotation.Stage stage) throws IOException;
}

package dev.keelson.orchestrator.operations.join;

import dev.keelson.orchestrator.operations.shared.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The stored result of a join, with which the server restarts without {@code --join}.
 *
 * @param tlsNames the default of {@code --tls-san}
 * @param promoted whether it has seen itself become a voting member
 */
record JoinedState(String name, List<String> peerUrls, List<String> tlsNames, boolean promoted) {
  JoinedState {
    peerUrls = List.copyOf(peerUrls);
    tlsNames = List.copyOf(tlsNames);
  }

  /** Empty for a server that has not joined with a token. */
  static Optional<JoinedState> read(Path dataDirectory) throws IOException {
    return Records.read(file(dataDirectory), JoinedState.class);
  }

  void write(Path dataDirectory) throws IOException {
    Records.write(file(dataDirectory), this);
  }

  private static Path file(Path dataDirectory) {
    return dataDirectory.resolve("member").resolve("joined.json");
  }
}

package dev.keelson.orchestrator.operations.files;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.FileClient.Scope;
import dev.keelson.orchestrator.client.files.PartialFile;
import dev.keelson.orchestrator.client.files.ServerCopy;
import dev.keelson.orchestrator.client.files.SharedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads and requests copies on the other servers. Thread-safe. */
final class OtherServers implements PartialFile.Source {
  private final Supplier<Map<String, Connector>> byName;
  private volatile Optional<PartialFile.Source> lastUsed = Optional.empty();

  /** Finds the API of one server. */
  @FunctionalInterface
  interface Connector {
    FileClient connect() throws IOException;
  }

  OtherServers(Supplier<Map<String, Connector>> byName) {
    this.byName = byName;
  }

  @Override
  public byte[] readChunk(SharedFile file, long offset, boolean suspect) throws IOException, InterruptedException {
    var last = lastUsed;
    if (last.isPresent()) {
      try {
        return last.get().readChunk(file, offset, suspect);
      } catch (IOException failed) {
        lastUsed = Optional.empty();
      }
    }
    var causes = new StringBuilder();
    for (var server : byName.get().entrySet()) {
      try {
        var source = server.getValue().connect().source(Scope.SERVER);
        var piece = source.readChunk(file, offset, suspect);
        lastUsed = Optional.of(source);
        return piece;
      } catch (IOException failed) {
        causes.append(" (" + server.getKey() + ": " + Causes.of(failed) + ")");
      }
    }
    throw new IOException("no running server has the file: start one that has it, or load it again" + causes);
  }

  List<ServerCopy> request(SharedFile file, boolean retry) throws InterruptedException {
    var copies = new ArrayList<ServerCopy>();
    for (var server : byName.get().entrySet()) {
      try {
        copies.addAll(server.getValue().connect().requestCopies(file, Scope.SERVER, retry));
      } catch (IOException failed) {
        copies.add(new ServerCopy(server.getKey(), false, Causes.of(failed)));
      }
    }
    return copies;
  }
}

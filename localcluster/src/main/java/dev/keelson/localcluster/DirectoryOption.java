package dev.keelson.localcluster;

import dev.keelson.base.UserError;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag {@code --dir} of every command that works on the local cluster. */
public final class DirectoryOption {
  @Option(names = "--dir", paramLabel = "DIRECTORY",
      description = "Directory of the local cluster (default: $KEELSON_RUN, or /var/lib/keelson-local).")
  private @Nullable Path directory;

  public Optional<Path> given() {
    return Optional.ofNullable(directory);
  }

  public Optional<LocalCluster> find() {
    return LocalCluster.find(given());
  }

  public LocalCluster require() {
    return find().orElseThrow(() -> new UserError("there is no local cluster in " + Directories.forReading(given())
        + ": create one with \"sudo keelson up\", or name its directory with --dir"));
  }
}

package dev.keelson.orchestrator.operations.encryption;

import dev.keelson.orchestrator.encryption.ConfigReload;
import dev.keelson.orchestrator.encryption.Encryption;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.pki.TruncatedKeys;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** kube-apiserver's flags for encryption at rest. */
public final class EncryptionFlags {
  @Option(names = "--encryption-provider-config", paramLabel = "FILE",
      description = "EncryptionConfiguration for objects in the store (default: " + SharedKeyFiles.ENCRYPTION
          + " in --cert-dir if it exists, or else no encryption).")
  @Nullable Path file;

  @Option(names = "--encryption-provider-config-automatic-reload", paramLabel = "BOOL", arity = "0..1",
      defaultValue = "false", fallbackValue = "true",
      description = "Apply changes of --encryption-provider-config without a restart (default: ${DEFAULT-VALUE}).")
  boolean reloads;

  /** Reports wrong flags and a wrong file, before anything is started. */
  public void check() throws IOException {
    if (file != null) {
      var _ = EncryptionConfig.read(file);
    } else if (reloads) {
      throw new IOException("--encryption-provider-config-automatic-reload has no file to reload: set"
          + " --encryption-provider-config, or remove the flag");
    }
  }

  /** Reads the operator's configuration file, or else the one that the cluster manages. */
  EncryptionConfig read(Path certDir) throws IOException {
    var managed = certDir.resolve(SharedKeyFiles.ENCRYPTION);
    if (file != null) {
      return EncryptionConfig.read(file);
    }
    try {
      return Files.notExists(managed) ? EncryptionConfig.NONE : EncryptionConfig.read(managed);
    } catch (IOException damaged) {
      throw new IOException(damaged.getMessage() + "; " + TruncatedKeys.REMEDY, damaged);
    }
  }

  /** Applies the configuration to the history, and starts to follow the operator's file if the flags ask for that. */
  void follow(Encryption encryption, Consumer<EncryptionConfig> validator, Closer closer) {
    encryption.rewriteHistory();
    if (file != null && reloads) {
      closer.add(new ConfigReload(file, encryption, validator).start());
    }
  }
}

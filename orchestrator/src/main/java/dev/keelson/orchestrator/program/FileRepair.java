package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.local.NewMember;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.pki.TruncatedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** At a restart, handles the files in the certificate directory that a power cut has left empty or short. */
final class FileRepair {
  private static final Logger LOG = LoggerFactory.getLogger(FileRepair.class);
  private static final Pattern PARTIAL_TOKEN =
      Pattern.compile("[a-z0-9]{0,6}|[a-z0-9]{6}\\.([a-z0-9]{0,15}|[a-z0-9]{16}\\.[a-z0-9]{0,31})");
  private static final Pattern EMPTY = Pattern.compile("");

  private FileRepair() {}

  /** Does nothing for a new server, whose files are the operator's input. */
  static void run(Path dataDirectory, Path certDir) throws IOException {
    if (!NewMember.exists(dataDirectory) || !Files.isDirectory(certDir)) {
      return;
    }
    TruncatedKeys.repair(certDir);
    // The store has the tokens and the generation of the keys.
    for (var name : List.of(JoinToken.SERVER_FILE, JoinToken.INITIAL_NODE_FILE)) {
      deleteIf(PARTIAL_TOKEN, certDir.resolve(name));
    }
    deleteIf(EMPTY, certDir.resolve(SharedKeyFiles.GENERATION));
  }

  private static void deleteIf(Pattern damaged, Path file) throws IOException {
    if (Files.exists(file) && damaged.matcher(TextFile.textIfExists(file).trim()).matches()) {
      LOG.warn("Deleting {}, which is empty or cut short; using the cluster's value", file);
      Files.deleteIfExists(file);
    }
  }
}

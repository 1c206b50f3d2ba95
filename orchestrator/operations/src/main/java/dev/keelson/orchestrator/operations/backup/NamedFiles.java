package dev.keelson.orchestrator.operations.backup;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The files that a server's flags name, and without which it would not start on another machine. The server records
 * them when it starts, because only it knows the flags that it has inherited from its cluster.
 *
 * @param paths absolute paths
 */
public record NamedFiles(List<String> paths) {
  static final NamedFiles NONE = new NamedFiles(List.of());

  private static final Pattern INPUT = Pattern.compile("\\w.*-(file|config|certificate|key|authority)");
  private static final long BYTES_MAX = 4 << 20;

  public NamedFiles {
    paths = List.copyOf(paths);
  }

  /** Whether a flag that takes a path names a file that the program reads. {@code name} has no leading dashes. */
  public static boolean isInput(String name) {
    return INPUT.matcher(name).matches();
  }

  /** Collects the files from the server's parsed command line. Its unmatched arguments are the store's flags. */
  static NamedFiles of(CommandSpec server) {
    var serverFiles = server.options().stream().filter(option -> isInput(option.longestName().substring(2)))
        .flatMap(option -> option.getValue() instanceof List<?> items ? items.stream()
            : Stream.ofNullable(option.<Object>getValue()))
        .filter(Path.class::isInstance).map(Path.class::cast);
    var storeFiles = server.commandLine().getUnmatchedArguments().stream().map(word -> word.split("=", 2))
        .filter(flag -> flag.length == 2 && flag[0].endsWith("-file")).map(flag -> Path.of(flag[1]));
    return new NamedFiles(
        Stream.concat(serverFiles, storeFiles).map(path -> path.toAbsolutePath().normalize().toString()).distinct()
        .toList());
  }

  /** Reads the files, in the form of {@link dev.keelson.orchestrator.operations.backup.file.Contents#named}. */
  Map<String, String> read(Path certDir) {
    var pki = certDir.toAbsolutePath().normalize();
    var texts = new HashMap<String, String>();
    for (var file : paths.stream().map(Path::of).toList()) {
      var name = (file.startsWith(pki) ? pki.relativize(file) : file).toString();
      try {
        if (!SharedKeyFiles.NAMES.contains(name) && Files.isRegularFile(file) && Files.size(file) <= BYTES_MAX) {
          texts.put(name, TextFile.read(file).text());
        }
      } catch (IOException unreadable) {
        // A backup without this file is better than none; a restore asks for the file. SecretKeys still fails the
        // backup if an encryption key is missing.
      }
    }
    return texts;
  }
}

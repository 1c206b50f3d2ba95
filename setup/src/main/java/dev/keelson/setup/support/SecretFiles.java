package dev.keelson.setup.support;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the secrets in the files of a machine, so that they can be recognized in logs. The files are not collected. */
final class SecretFiles {
  /** A secret field in YAML, JSON or INI: kubeconfig files, the encryption configuration, S3 credentials. */
  private static final Pattern FIELD = Pattern.compile(
      "(?i)(?:secret|password|token|access_key|key_id|key-data)[\"']?[ \\t]*[:=][ \\t]*[\"']?([^\\s\"',}]+)");

  private SecretFiles() {}

  /** Returns the secrets in the files of a directory and its subdirectories. */
  static List<String> readDirectory(Path directory) {
    var secrets = new ArrayList<String>();
    try {
      for (var entry : OwnedFiles.entries(directory)) {
        secrets.addAll(Files.isDirectory(entry) && !Files.isSymbolicLink(entry) ? readDirectory(entry)
            : readFile(entry, ""));
      }
    } catch (IOException _) {
      // The server cannot read it either, so it has logged none of it.
    }
    return secrets;
  }

  /** @param key the setting that names the file, or empty */
  static List<String> readFile(Path file, String key) {
    String text;
    try {
      text = Files.isRegularFile(file) ? TextFile.textIfExists(file) : "";
    } catch (IOException _) {
      return List.of(); // the server cannot read it either, so it has logged none of it
    }
    var lines = text.lines().map(String::strip);
    if (key.equals("token-auth-file")) {
      return lines.map(line -> line.split(",", 2)[0].replace("\"", "").strip()).toList();
    }
    if (key.endsWith("passphrase-file") || key.endsWith("client-secret-file")) {
      return lines.toList();
    }
    if (text.contains("PRIVATE KEY-----")) {
      return lines.filter(line -> !line.startsWith("-----")).toList();
    }
    return FIELD.matcher(text).results().map(field -> field.group(1)).toList();
  }
}

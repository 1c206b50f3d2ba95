package dev.keelson.acceptance.operations;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Scripts that may fail: what counts is what they print. */
final class Bash {
  private Bash() {}

  /** Its output with errors; it hears nothing of the machine's own settings for etcd. */
  static String run(String script, Path directory, Map<String, String> environment) throws Exception {
    var builder = new ProcessBuilder("bash", "-c", script).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
    builder.environment().putAll(environment);
    var process = builder.start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }
}

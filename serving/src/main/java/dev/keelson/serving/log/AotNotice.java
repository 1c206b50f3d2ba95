package dev.keelson.serving.log;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** Logs why this process runs without its AOT cache, which makes a start take twice as long. */
final class AotNotice {
  private static final AtomicBoolean LOGGED = new AtomicBoolean();

  private AotNotice() {}

  static void logOnce() {
    if (!LOGGED.getAndSet(true)) {
      // A JVM that is given a cache does not fall back to its default archive, so "sharing" means that it uses ours.
      boolean accepted = System.getProperty("java.vm.info", "").contains("sharing");
      text(System.getProperty("keelson.aot", ""), accepted)
          .ifPresent(text -> LoggerFactory.getLogger(AotNotice.class).info("{}", text));
    }
  }

  /** @param fromLauncher {@code STATE:FILE}, from lib/java.sh; empty if the process was started otherwise */
  static Optional<String> text(String fromLauncher, boolean accepted) {
    var parts = fromLauncher.split(":", 2);
    var cause = switch (parts[0]) {
      case "missing" -> "it does not exist yet";
      case "outdated" -> "it was made for other jars or another Java";
      case "current" -> accepted ? "" : "Java rejected it (it is damaged, or does not match the Java options)";
      default -> "";
    };
    return cause.isEmpty() ? Optional.empty() : Optional.of("AOT cache " + parts[1] + " is not used because " + cause
        + "; this only slows the start. " + Path.of(parts[1]).resolveSibling("train.sh") + " creates it");
  }
}

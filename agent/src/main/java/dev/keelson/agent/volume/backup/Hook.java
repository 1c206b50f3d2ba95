package dev.keelson.agent.volume.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command that Velero's annotations on a pod ask for, before or after a backup.
 *
 * @param title names the hook and its pod in messages
 * @param containerId empty if the container is not running
 * @param required whether its failure fails the backup
 */
record Hook(String title, String containerId, List<String> command, long timeoutMillis, boolean required) {
  private static final String PREFIX = "hook.backup.velero.io/";
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ONLY_FSFREEZE = Pattern.compile("((\\S*/)?\\w*sh -c )?(\\S*/)?fsfreeze [\\w ./-]+");

  /**
   * Reads a pod's hook from its annotations; empty if there is nothing to run.
   *
   * @param phase {@code pre} or {@code post}
   * @param containers the ids of the running containers, by their names
   * @param warn receives messages about the invalid annotations that Velero tolerates too
   */
  static Optional<Hook> of(Pod pod, String phase, Map<String, String> containers, Consumer<String> warn)
      throws IOException {
    // Annotations without a phase are Velero's older form of the pre hook.
    boolean older = phase.equals("pre") && pod.annotation("pre." + PREFIX + "command").isEmpty();
    var prefix = older ? PREFIX : phase + "." + PREFIX;
    if (pod.annotation(prefix + "command").isEmpty() || containers.isEmpty()) {
      return Optional.empty();
    }
    var onError = annotation(pod, prefix + "on-error", "Fail");
    boolean required = !onError.equals("Continue");
    if (required && !onError.equals("Fail")) {
      warn.accept(invalid(pod, prefix + "on-error", "Fail or Continue") + " (Fail applies)");
    }
    var command = command(pod.annotation(prefix + "command")).orElse(List.of());
    if (command.isEmpty()) {
      var problem = invalid(pod, prefix + "command", "a program or a JSON array of strings");
      if (required) {
        throw new IOException(problem);
      }
      warn.accept(problem);
      return Optional.empty();
    }
    // fsfreeze would stop the node's own disk, and the pause already keeps the volume still. Unfreezing is needed
    // only after a pre hook that does run.
    if (ONLY_FSFREEZE.matcher(String.join(" ", command)).matches()
        && (phase.equals("pre") || of(pod, "pre", containers, _ -> { }).isEmpty())) {
      return Optional.empty();
    }
    var timeout = GoDuration.tryParse(annotation(pod, prefix + "timeout", GoDuration.format(DEFAULT_TIMEOUT)))
        .filter(time -> time.toMillis() > 0);
    if (timeout.isEmpty()) {
      warn.accept(invalid(pod, prefix + "timeout", "a positive duration") + " (30s applies)");
    }
    var container = annotation(pod, prefix + "container", pod.spec().containers().getFirst().name());
    return Optional.of(new Hook("the %s hook in container %s of pod %s".formatted(phase, container, name(pod)),
        containers.getOrDefault(container, ""), command, timeout.orElse(DEFAULT_TIMEOUT).toMillis(), required));
  }

  static boolean isConfigured(Pod pod) {
    return Stream.of("", "pre.", "post.").anyMatch(phase -> !pod.annotation(phase + PREFIX + "command").isEmpty());
  }

  private static Optional<List<String>> command(String text) {
    if (!text.strip().startsWith("[")) {
      return Optional.of(List.of(text));
    }
    try {
      var words = Arrays.asList(JSON.readValue(text, String[].class));
      return words.isEmpty() || words.contains(null) ? Optional.empty() : Optional.of(words);
    } catch (JsonProcessingException malformed) {
      return Optional.empty();
    }
  }

  private static String annotation(Pod pod, String key, String fallback) {
    return pod.annotation(key).isEmpty() ? fallback : pod.annotation(key);
  }

  static String invalid(Pod pod, String key, String expected) {
    return "the annotation %s of pod %s is invalid; set it to %s".formatted(key, name(pod), expected);
  }

  private static String name(Pod pod) {
    return pod.namespace() + "/" + pod.name();
  }

  /** Returns what went wrong, if anything. It gets no more time than {@code left}, whatever its timeout is. */
  Optional<String> run(ContainerExec commands, Duration left) throws InterruptedException {
    if (containerId.isEmpty()) {
      return Optional.of(title + " failed: the container is not running");
    }
    if (left.toMillis() <= 0) {
      return Optional.of(title + " did not run: earlier hooks have used up the agent's --volume-hook-limit");
    }
    boolean isShortened = left.toMillis() < timeoutMillis;
    try {
      var result = commands.run(containerId, command, isShortened ? left : Duration.ofMillis(timeoutMillis));
      return result.exitCode() == 0 ? Optional.empty() : Optional.of(title + " exited with code " + result.exitCode()
          + (result.output().isBlank() ? "" : ": " + ProcessResult.brief(result.output())));
    } catch (IOException failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return Optional.of(title + " failed: " + ProcessResult.brief(String.valueOf(failed.getMessage()))
          + (isShortened ? " (the agent's --volume-hook-limit is shorter than its timeout)" : ""));
    }
  }
}

package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.BootClock;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the hooks of a pause within the operator's limit.
 *
 * @param limit the time for all pre hooks together, and again for the post hooks; zero skips all hooks
 */
record PauseHooks(PodControl pods, Duration limit) {
  static final String REMEDY = "; fix the hook, or set its on-error annotation to Continue";

  private static final Logger LOG = LoggerFactory.getLogger(PauseHooks.class);

  /** @param phase {@code pre} or {@code post} */
  List<Hook> of(Collection<Pod> users, String phase, Consumer<String> warn) throws IOException {
    var hooks = new ArrayList<Hook>();
    for (var pod : users) {
      if (limit.isPositive()) {
        Hook.of(pod, phase, pods.containers(pod), warn).ifPresent(hooks::add);
      } else if (Hook.isConfigured(pod)) {
        warn.accept("the hooks of pod " + pod.namespace() + "/" + pod.name() + " were skipped, because the agent's"
            + " --volume-hook-limit is 0");
      }
    }
    return hooks;
  }

  /** Runs one after the other. Throws if a required one fails, and adds the failures of the others. */
  void runPre(List<Hook> hooks, Map<Hook, String> failures) throws IOException, InterruptedException {
    long began = BootClock.nanos();
    for (var hook : hooks) {
      var failure = hook.run(pods.commands(), limit.minusNanos(BootClock.nanos() - began));
      if (failure.isPresent() && hook.required()) {
        throw new IOException(failure.get() + REMEDY);
      }
      failure.ifPresent(text -> failures.put(hook, text));
    }
  }

  /**
   * Runs all at once, so that a slow one cannot keep another from undoing its pre hook. They have their own threads,
   * which a cancellation does not interrupt.
   */
  Map<Hook, String> runPost(List<Hook> hooks) {
    var running = new LinkedHashMap<Hook, CompletableFuture<Optional<String>>>();
    for (var hook : hooks) {
      running.put(hook, CompletableFuture.supplyAsync(() -> run(hook), task -> Threads.start("backup hook", task)));
    }
    var failures = new LinkedHashMap<Hook, String>();
    running.forEach((hook, outcome) -> outcome.join().ifPresent(text -> failures.put(hook, text)));
    failures.values().forEach(text -> LOG.warn("After a volume backup, {}", text));
    return failures;
  }

  private Optional<String> run(Hook hook) {
    try {
      return hook.run(pods.commands(), limit);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of(hook.title() + " was interrupted");
    }
  }
}

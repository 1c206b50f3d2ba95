package dev.keelson.agent.network.selftest;

import dev.keelson.agent.network.selftest.SelfTestSettings.Scope;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks periodically, and makes the node NotReady while some keep failing. A test that cannot run is only
 * logged: that says nothing about pods, and NotReady evicts them. The worker "self-test" owns all fields.
 */
public final class SelfTest implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SelfTest.class);
  /** Short, because the first packets can be lost while the bridge comes up, and a new node waits for the test. */
  private static final long TIMEOUT_MIN_MILLIS = 125;
  private static final int DOUBLINGS_MAX = 5;
  /** The test's own devices may be damaged, so they are replaced before a report, and periodically after it. */
  private static final int FAILURES_PER_REATTACHMENT = 16;
  private static final int FIRST_REATTACHMENT = 5;
  /** How often the scope is read while the node's network is not set up. */
  private static final Duration WAITING_PERIOD = Duration.ofSeconds(1);

  private final SelfTestSettings settings;
  private final Start start;
  private final Readiness readiness;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final Worker worker =
      Workers.SYSTEM.named("self-test").dieOnFailure().cleanUp(this::release).build(() -> Next.after(step()));
  private Optional<TestPods> pods = Optional.empty();
  private Optional<PodBridge> attached = Optional.empty();
  private int failedRounds;
  private boolean hasPassed;
  /** True at first, because an earlier agent may have left its rules. */
  private boolean mayHaveRules = true;
  private String skipReason = "";

  /**
   * The events that the test waits for, and its callback.
   *
   * @param configured completes when pods can be attached
   * @param serving completes when the DNS server answers
   * @param decided runs at each result, for a node that is not Ready before the first
   */
  public record Start(CompletableFuture<?> configured, CompletableFuture<?> serving, Runnable decided) {}

  private SelfTest(SelfTestSettings settings, Start start, Readiness readiness, InstantSource clock,
      RandomGenerator random) {
    this.settings = settings;
    this.start = start;
    this.readiness = readiness;
    this.clock = clock;
    this.random = random;
  }

  public static SelfTest start(SelfTestSettings settings, Start start, Readiness readiness, InstantSource clock,
      RandomGenerator random) {
    var test = new SelfTest(settings, start, readiness, clock, random);
    test.worker.start();
    return test;
  }

  /** Returns the pause before the next step. */
  private Duration step() throws InterruptedException {
    try {
      var scope = settings.scope().get();
      if (scope.checks().isEmpty()) {
        release();
        removeRules();
        return pass();
      }
      mayHaveRules = true;
      if (pods.isEmpty()) {
        pods = Optional.of(TestPods.create(settings.tools()));
      }
      if (!await(start.configured())) {
        return Duration.ZERO;
      }
      attach(pods.get());
      return await(start.serving()) ? test(pods.get(), scope) : Duration.ZERO;
    } catch (IOException | ExecutionException | RuntimeException failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!failed.toString().equals(skipReason)) {
        skipReason = failed.toString();
        LOG.warn("Skipping the network self-test until it can run: {}", skipReason);
      }
      attached = Optional.empty();
      return pass();
    }
  }

  private static boolean await(CompletableFuture<?> event) throws InterruptedException, ExecutionException {
    try {
      event.get(WAITING_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException later) {
      return false;
    }
  }

  /** Starts no program while nothing has changed. */
  private void attach(TestPods pods) throws IOException, InterruptedException {
    var bridge = PodBridge.read(settings.configuration());
    var store = settings.addressStores().resolve(bridge.network());
    if (!attached.equals(Optional.of(bridge)) || !pods.areReserved(store)
        || failedRounds % FAILURES_PER_REATTACHMENT == FIRST_REATTACHMENT) {
      pods.attach(bridge, store, random);
      attached = Optional.of(bridge);
    }
  }

  private Duration test(TestPods pods, Scope scope) throws IOException, InterruptedException {
    var timeout = Duration.ofMillis(TIMEOUT_MIN_MILLIS << Math.min(failedRounds, DOUBLINGS_MAX));
    var begin = clock.instant();
    var failures = new Round(pods, scope.checks(), settings.dns(), timeout).run();
    if (Thread.interrupted()) { // The interrupt has closed the sockets, which is not a failure.
      throw new InterruptedException();
    }
    skipReason = "";
    if (failures.isEmpty()) {
      if (!hasPassed) {
        hasPassed = true;
        LOG.info("The network self-test has passed");
      }
      return pass();
    }
    LOG.debug("The network self-test has failed: {}", failures);
    if (failures.keySet().stream().anyMatch(check -> check != Check.DNS)) {
      pods.writeRules();
    }
    if (++failedRounds >= settings.timing().failuresMax()) {
      var diagnosis = Diagnosis.of(settings.tools(), scope.clusterNetworks());
      report(failures.entrySet().stream()
          .collect(Collectors.toMap(Map.Entry::getKey, failure -> diagnosis.explain(failure.getValue()))));
    }
    // A rejection is immediate; wait out the timeout, so that it is reported no sooner than silence.
    long spent = Duration.between(begin, clock.instant()).toMillis();
    return timeout.minusMillis(Math.clamp(spent, 0, timeout.toMillis()));
  }

  private Duration pass() {
    failedRounds = 0;
    report(Map.of());
    return settings.timing().period();
  }

  private void report(Map<Check, String> failures) {
    // Failures first, or the node would be Ready for a moment when one failure follows another.
    failures.forEach((check, cause) -> health(check).failing(cause));
    for (var check : Check.values()) {
      if (!failures.containsKey(check)) {
        health(check).working();
      }
    }
    mark(settings.failureMarker(), !failures.isEmpty());
    start.decided().run();
  }

  private PartHealth health(Check check) {
    return readiness.part(check.part());
  }

  private static void mark(Path marker, boolean failing) {
    try {
      if (failing) {
        Files.write(marker, new byte[0]);
      } else {
        Files.deleteIfExists(marker);
      }
    } catch (IOException failed) {
      LOG.debug("Failed to record the result of the self-test for the next agent: {}", failed.toString());
    }
  }

  /** The rules drop packets for a test address, which another network plugin may give to a real pod. */
  private void removeRules() throws IOException, InterruptedException {
    if (mayHaveRules) {
      TestRules.remove(settings.tools());
      mayHaveRules = false;
    }
  }

  private void release() {
    pods.ifPresent(TestPods::close);
    pods = Optional.empty();
    attached = Optional.empty();
  }

  /** Stops the worker, which then removes the test's namespaces. */
  @Override
  public void close() {
    worker.cancel();
  }
}

package dev.keelson.agent.eviction;

import dev.keelson.agent.eviction.EvictionDecider.Eviction;
import dev.keelson.agent.node.Pressure;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.serving.metrics.Family;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the node's resources, and chooses the pods to evict. The worker "evictor" owns the state; {@link #metrics}
 * is for any thread.
 */
public final class Evictor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Evictor.class);

  /** Kubelet's monitoring interval. */
  private static final Duration PERIOD = Duration.ofSeconds(10);

  private static final String REASON = "Evicted";

  private final EvictionDecider podEviction;
  private final PodStopper stopper;
  private final Consumer<Set<Pressure>> onPressureChange;
  private final InstantSource clock;
  private final Worker worker = Workers.SYSTEM.named("evictor").retryAfter(PERIOD).build(this::check);
  private Set<Pressure> pressures = Set.of();

  /** Stops pods. Called by the evictor's thread; must not block. */
  @FunctionalInterface
  public interface PodStopper {
    void evict(String podUid, String reason, String message, Duration graceMax);
  }

  private Evictor(EvictionDecider podEviction, PodStopper stopper, Consumer<Set<Pressure>> onPressureChange,
      InstantSource clock) {
    this.podEviction = podEviction;
    this.stopper = stopper;
    this.onPressureChange = onPressureChange;
    this.clock = clock;
  }

  /**
   * Starts the evictor's thread.
   *
   * @param onReclaim is called with the name of a resource before each attempt to free some of it
   * @param onPressureChange is called with the resources that are, or were recently, short whenever they change
   */
  public static Evictor start(LocalNodeView node, EvictionPolicy policy, PodStopper stopper,
      Consumer<String> onReclaim, Consumer<Set<Pressure>> onPressureChange, InstantSource clock) {
    var evictor = new Evictor(new EvictionDecider(node, policy, onReclaim), stopper, onPressureChange, clock);
    evictor.worker.start();
    return evictor;
  }

  private Next check() {
    try {
      podEviction.check(clock.instant()).forEach(this::evict);
    } catch (IOException | RuntimeException | Error failed) { // the worker has to survive for the next round
      LOG.warn("Failed to check the node's resources: {}", failed.toString());
    }
    var now = podEviction.pressures(clock.instant());
    if (!now.equals(pressures)) {
      pressures = Set.copyOf(now);
      onPressureChange.accept(pressures);
    }
    return Next.after(PERIOD);
  }

  private void evict(Eviction eviction) {
    LOG.atWarn().addKeyValue("pod", eviction.podUid()).log("Evicting pod: {}", eviction.message());
    stopper.evict(eviction.podUid(), REASON, eviction.message(), eviction.graceMax());
  }

  public List<Family> metrics() {
    return podEviction.metrics();
  }

  @Override
  public void close() {
    worker.cancel();
  }
}

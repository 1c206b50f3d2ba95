package dev.keelson.agent.sample;

import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** Keeps what a part of the agent reports, as lines of text. */
public final class SampleReporter implements PartHealth {
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> health = new LinkedBlockingQueue<>();
  private final AtomicBoolean failing = new AtomicBoolean();

  public RuleReporter reporter() {
    return new RuleReporter((about, type, reason, message) -> events.add("%s %s %s %s: %s".formatted(
        type.text(), reason, about.path("kind").asText(), ObjectKey.of(about), message)), this,
        Throwable::printStackTrace);
  }

  /** Waits for the next event: {@code Warning Reason Kind namespace/name: message}. */
  public String nextEvent() throws InterruptedException {
    return events.take();
  }

  /** The events that {@link #nextEvent} has not returned. */
  public List<String> events() {
    return List.copyOf(events);
  }

  /** Waits for the next change of health: {@code failing: cause} or {@code working}. */
  public String nextHealth() throws InterruptedException {
    return health.take();
  }

  public boolean isFailing() {
    return failing.get();
  }

  @Override
  public void failing(String cause) {
    if (!failing.getAndSet(true)) {
      health.add("failing: " + cause);
    }
  }

  @Override
  public void working() {
    if (failing.getAndSet(false)) {
      health.add("working");
    }
  }
}

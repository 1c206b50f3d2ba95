package dev.keelson.agent.network.firewall;

import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the failures of a component that writes rules.
 *
 * @param events receives a failure of one object, which does not affect the others
 * @param health receives a failure of all rules, which makes the node NotReady
 * @param fault receives a broken invariant, which terminates the agent
 */
public record RuleReporter(EventRecorder events, PartHealth health, Consumer<Throwable> fault) {
  private static final Logger LOG = LoggerFactory.getLogger(RuleReporter.class);
  /** The limit of an event's note. */
  private static final int MESSAGE_LENGTH_MAX = 1_000;

  /** Records a Warning event on the object, which may lack its type, as the items of a list do. */
  public <T extends ApiObject> void warn(ObjectType<T> type, T object, String reason, String message) {
    var about = type.create();
    about.editMetadata().tree().setAll(object.metadata().copy().tree());
    var shortened = message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    LOG.warn("{} {}: {}", type.kind(), ObjectKey.of(about), shortened);
    events.record(about, EventType.WARNING, reason, shortened);
  }
}

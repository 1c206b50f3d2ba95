package dev.keelson.orchestrator.client.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.orchestrator.client.event.Correlator.Action;
import dev.keelson.orchestrator.client.event.Correlator.Written;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class ObjectEventTest {
  private static final EventSource KUBELET = new EventSource("kubelet", "n1");

  private static ObjectEvent started(String part) {
    var pod = new ObjectEvent.Subject("v1", "Pod", "ns", "p", "u1", "7");
    return new ObjectEvent(pod, part, EventType.NORMAL, "Started", "Started container", Instant.EPOCH);
  }

  @Test
  void an_event_names_the_part_that_it_is_about() {
    assertEquals("spec.containers{web}",
        started("spec.containers{web}").event(KUBELET, "").json().at("/involvedObject/fieldPath").asText());
    assertEquals("{\"kind\":\"Pod\",\"namespace\":\"ns\",\"name\":\"p\",\"uid\":\"u1\",\"apiVersion\":\"v1\","
        + "\"resourceVersion\":\"7\"}", started("").event(KUBELET, "").json().path("involvedObject").toString());
  }

  @Test
  void events_of_two_parts_are_not_counted_as_one() {
    var correlator = new Correlator();
    var first = assertInstanceOf(Action.Create.class, correlator.correlate(KUBELET, started("spec.containers{a}")));
    correlator.recordWritten(first.same(), new Written("p.1", 1));
    assertInstanceOf(Action.Create.class, correlator.correlate(KUBELET, started("spec.containers{b}")));
    assertInstanceOf(Action.Count.class, correlator.correlate(KUBELET, started("spec.containers{a}")));
  }
}

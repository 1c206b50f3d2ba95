package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import org.junit.jupiter.api.Test;

final class StatusPatchTest {
  @Test
  void addresses_are_replaced_and_the_report_stays_as_it_is() {
    var status = JsonNodeFactory.instance.objectNode().put("phase", "Running");
    status.putArray("podIPs").addObject().put("ip", "10.0.0.8");
    var before = status.deepCopy();
    assertEquals("{\"metadata\":{\"uid\":\"u1\"},\"status\":{\"phase\":\"Running\",\"podIPs\":[{\"ip\":\"10.0.0.8\"},"
        + "{\"$patch\":\"replace\"}]}}", StatusPatch.of(new Report("u1", PodStatus.of(status), false)).toString());
    assertEquals(before, status);
  }
}

package dev.keelson.orchestrator.verb;

import static dev.keelson.orchestrator.verb.TestPipelines.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.subresource.PodBinding;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.verb.Change.Desired;
import org.junit.jupiter.api.Test;

/** A pod gets the node that was chosen for it, and not for one of its name before it. */
final class BindingTest {
  private final TestPipelines bench = new TestPipelines();

  @Test
  void another_pod_of_the_same_name_is_not_bound() {
    bench.objects.put(object("{'metadata':{'name':'web-0','namespace':'default','uid':'new'},'spec':{}}"));
    assertEquals(409, assertThrows(Refusal.class, () -> bind("old")).code());
    assertEquals("n", bind("new").path("spec").path("nodeName").asText());
  }

  private ObjectNode bind(String uid) {
    var binding = object("{'metadata':{'name':'web-0','uid':'" + uid + "'},'target':{'name':'n'}}");
    var write = TestPipelines.write(TestPipelines.resource("v1", "pods"), "web-0", "binding");
    return bench.change(write, old -> new Desired(
        PodBinding.bind(Pod.of(old.orElseThrow()), Binding.of(binding), TestPipelines.NOW).tree(), false))
        .object();
  }
}

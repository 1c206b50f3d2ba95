package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.liveness.Machines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The changing part of a node's status at one moment.
 *
 * @param images the largest images, sorted, so that the runtime's order does not look like a change
 */
record NodeReading(
    List<String> problems, Optional<List<String>> failures, Set<Pressure> pressures, List<NodeImage> images) {
  /** Kubelet's nodeStatusMaxImages. The largest images are reported, because they matter most to the scheduler. */
  private static final int IMAGES_MAX = 50;

  /** The most names that are reported for one image. */
  private static final int NAMES_MAX = 5;

  private static final Comparator<NodeImage> LARGEST_FIRST = Comparator.comparingLong(NodeImage::sizeBytes).reversed()
      .thenComparing(image -> String.join(",", image.names()));

  private static final Comparator<String> DIGESTS_FIRST =
      Comparator.comparing((String name) -> !name.contains("@")).thenComparing(Comparator.naturalOrder());

  NodeReading {
    problems = List.copyOf(problems);
    pressures = Set.copyOf(pressures);
    images = images.stream().map(NodeReading::sorted).sorted(LARGEST_FIRST).limit(IMAGES_MAX).toList();
  }

  private static NodeImage sorted(NodeImage image) {
    return new NodeImage(image.names().stream().sorted(DIGESTS_FIRST).limit(NAMES_MAX).toList(), image.sizeBytes());
  }

  static NodeReading of(NodeHealth nodeHealth) {
    return new NodeReading(nodeHealth.problems(), nodeHealth.failures(), nodeHealth.pressures(), nodeHealth.images());
  }

  /** Returns the conditions in kubelet's order, with Ready last: scripts rely on that. */
  List<Condition> conditions() {
    var conditions = new ArrayList<Condition>();
    for (var pressure : Pressure.values()) {
      conditions.add(pressure.condition(pressures.contains(pressure)));
    }
    failures.map(NodeReading::selfTest).ifPresent(conditions::add);
    conditions.add(ready());
    return conditions;
  }

  private static Condition selfTest(List<String> failures) {
    return failures.isEmpty()
        ? new Condition(Machines.SELF_TEST_FAILED, "False", "NoFailure", "the agent has found no failure")
        : new Condition(Machines.SELF_TEST_FAILED, "True", "SelfTestFailed", String.join(". ", failures));
  }

  private Condition ready() {
    return switch (problems.size()) {
      case 0 -> new Condition(Condition.READY, "True", "KubeletReady", "kubelet is posting ready status");
      case 1 -> new Condition(Condition.READY, "False", "KubeletNotReady", problems.getFirst());
      default -> new Condition(Condition.READY, "False", "KubeletNotReady", "[" + String.join(", ", problems) + "]");
    };
  }
}

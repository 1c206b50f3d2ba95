package dev.keelson.acceptance.agents;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** What learners type: the commands of the local cluster, the examples, the tour and the tutorials. */
@Tag("tutorials")
final class TutorialsIT extends OnThreeNodes {
  @Nested
  @Order(1)
  final class Commands extends CommandCases {
    Commands() {
      super(cluster);
    }
  }

  @Nested
  @Order(2)
  final class Images extends ImageCases {
    Images() {
      super(cluster);
    }
  }

  @Nested
  @Order(3)
  final class Examples extends ExampleCases {
    Examples() {
      super(cluster);
    }
  }

  @Nested
  @Order(4)
  final class Tour extends TourCases {
    Tour() {
      super(cluster);
    }
  }

  @Nested
  @Order(5)
  final class Tutorials extends TutorialCases {
    Tutorials() {
      super(cluster);
    }
  }
}

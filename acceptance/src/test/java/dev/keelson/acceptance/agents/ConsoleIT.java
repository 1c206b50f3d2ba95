package dev.keelson.acceptance.agents;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** What people watch a cluster with: the add-ons, and the console in a browser. */
@Tag("console")
final class ConsoleIT extends OnThreeNodes {
  /** These specs are a run of their own, because one command may not take as long as all specs on a slow machine. */
  private static final String DIAGNOSIS = "(scenes|verdict|undo|overview|journey|why).spec.ts";

  @Nested
  @Order(1)
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  final class Addons {
    /** Their images would leave the third node's small disk under pressure in later cases. */
    @BeforeAll
    void cordon() {
      cluster.succeeds("kubectl cordon node3");
    }

    /** DaemonSets have run there all the same. */
    @AfterAll
    void uncordon() {
      cluster.succeeds("kubectl uncordon node3");
      cluster.removeLargeImagesFromSmallDisk();
    }

    @Nested
    final class Ingress extends IngressCases {
      Ingress() {
        super(cluster);
      }
    }

    @Nested
    final class Monitoring extends MonitoringCases {
      Monitoring() {
        super(cluster);
      }
    }

    @Nested
    final class Logging extends LoggingCases {
      Logging() {
        super(cluster);
      }
    }
  }

  @Nested
  @Order(2)
  final class Console extends ConsoleCases {
    Console() {
      super(cluster, "--grep-invert='" + LOGIN + "|" + DIAGNOSIS + "'");
    }
  }

  @Nested
  @Order(3)
  final class Diagnosis extends ConsoleCases {
    Diagnosis() {
      super(cluster, "--grep='" + DIAGNOSIS + "'");
    }
  }
}

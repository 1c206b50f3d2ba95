package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestClassOrder;

/**
 * Three nodes, real containers and an unmodified kubectl. All cases share one cluster. With {@code -Dkeelson.nodes=run}
 * they use the nodes that {@code ./dev up} has started in that directory, and leave them running.
 */
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
final class PodsIT {
  private static final String RUNNING = System.getProperty("keelson.nodes", "");
  private static final Optional<String> OBSTACLE = ThreeNodes.obstacle();
  private static final boolean STARTS_NODES = RUNNING.isEmpty() && OBSTACLE.isEmpty();

  private static OutsideRegistry outside;
  private static ThreeNodes cluster;

  @BeforeAll
  static void up() throws IOException, GeneralSecurityException {
    CpuShare.claim(); // this is the longest class, and would end long after all others
    outside = new OutsideRegistry();
    cluster = STARTS_NODES ? ThreeNodes.up(outside) : ThreeNodes.runningIn(RUNNING);
  }

  /** For each case, because Maven does not report the reason why a whole class is skipped. */
  @BeforeEach
  void assumeNodes() {
    OBSTACLE.ifPresent(Assumptions::abort);
  }

  @AfterAll
  static void down() {
    outside.close();
    if (cluster == null || !STARTS_NODES) {
      return;
    }
    cluster.close();
    var left = cluster.run(
        "ls -d $KEELSON_RUN 2>/dev/null; ip route | grep -F $KEELSON_NETWORK.; mount | grep $KEELSON_RUN");
    assertEquals("", left.out());
  }

  @Nested
  @Order(1)
  final class Pods extends ManifestCases {
    Pods() {
      super(cluster);
    }
  }

  @Nested
  @Order(2)
  final class Containers extends ContainerCases {
    Containers() {
      super(cluster);
    }
  }

  @Nested
  @Order(3)
  final class Streams extends StreamCases {
    Streams() {
      super(cluster);
    }
  }

  @Nested
  @Order(4)
  final class Volumes extends VolumeCases {
    Volumes() {
      super(cluster);
    }
  }

  @Nested
  @Order(4)
  final class Storage extends StorageCases {
    Storage() {
      super(cluster);
    }
  }

  @Nested
  @Order(4)
  final class Devices extends DeviceCases {
    Devices() {
      super(cluster);
    }
  }

  @Nested
  @Order(5)
  final class Services extends ServiceCases {
    Services() {
      super(cluster);
    }
  }

  @Nested
  @Order(6)
  final class Network extends NetworkCases {
    Network() {
      super(cluster);
    }
  }

  @Nested
  @Order(7)
  final class Registries extends RegistryCases {
    Registries() {
      super(cluster, outside);
    }
  }

  @Nested
  @Order(7)
  final class Commands extends CommandCases {
    Commands() {
      super(cluster);
    }
  }

  @Nested
  @Order(8)
  final class Images extends ImageCases {
    Images() {
      super(cluster);
    }
  }

  @Nested
  @Order(8)
  final class Examples extends ExampleCases {
    Examples() {
      super(cluster);
    }
  }

  @Nested
  @Order(8)
  final class Addons {
    /** Their images would leave the third node's small disk under pressure in later cases. */
    @BeforeAll
    static void cordon() {
      if (OBSTACLE.isEmpty()) {
        cluster.succeeds("kubectl cordon node3");
      }
    }

    /** DaemonSets have run there all the same. */
    @AfterAll
    static void uncordon() {
      if (OBSTACLE.isEmpty()) {
        cluster.succeeds("kubectl uncordon node3");
        cluster.removeLargeImagesFromSmallDisk();
      }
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
  @Order(9)
  final class Console extends ConsoleCases {
    Console() {
      super(cluster);
    }
  }

  @Nested
  @Order(9)
  final class Bystander extends BystanderCases {
    Bystander() {
      super(cluster);
    }
  }

  @Nested
  @Order(10)
  final class Outages extends OutageCases {
    Outages() {
      super(cluster);
    }
  }

  @Nested
  @Order(11)
  final class Crashes extends CrashCases {
    Crashes() {
      super(cluster);
    }
  }

  @Nested
  @Order(12)
  final class Tutorials extends TutorialCases {
    Tutorials() {
      super(cluster);
    }
  }

  @Nested
  @Order(13)
  final class Teardown extends TeardownCases {
    Teardown() {
      super(cluster);
    }
  }
}

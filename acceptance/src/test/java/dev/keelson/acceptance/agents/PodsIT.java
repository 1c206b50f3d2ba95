package dev.keelson.acceptance.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;

/** What nodes do for pods, also after crashes. The third node runs containerd 2. */
@Tag("nodes")
final class PodsIT extends OnThreeNodes {
  /** scripts/test-programs.sh sets the variable. */
  @Override
  ThreeNodes newNodes() {
    var programs = System.getenv("KEELSON_TEST_CONTAINERD_2");
    return programs == null || !Files.isDirectory(Path.of(programs))
        ? super.newNodes()
        : super.newNodes().withRuntimeOnThirdNode(Path.of(programs));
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
  @Order(5)
  final class Storage extends StorageCases {
    Storage() {
      super(cluster);
    }
  }

  @Nested
  @Order(6)
  final class Devices extends DeviceCases {
    Devices() {
      super(cluster);
    }
  }

  @Nested
  @Order(7)
  final class Services extends ServiceCases {
    Services() {
      super(cluster);
    }
  }

  @Nested
  @Order(8)
  final class Network extends NetworkCases {
    Network() {
      super(cluster);
    }
  }

  @Nested
  @Order(9)
  final class Registries extends RegistryCases {
    Registries() {
      super(cluster, outside);
    }
  }

  @Nested
  @Order(10)
  final class Bystander extends BystanderCases {
    Bystander() {
      super(cluster);
    }
  }

  @Nested
  @Order(11)
  final class Outages extends OutageCases {
    Outages() {
      super(cluster);
    }
  }

  @Nested
  @Order(12)
  final class Crashes extends CrashCases {
    Crashes() {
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

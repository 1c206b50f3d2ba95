package dev.keelson.orchestrator.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.Product;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PackageVersionsTest {
  @Test
  void versions_are_in_the_order_of_dpkg() {
    assertRising(List.of("0.9", "0.10~rc1", "0.10", "0.10-2", "0.10-10", "0.10a", "0.10+local", "0.10.1", "1:0.1"));
  }

  @Test
  void a_snapshot_is_newer_than_the_last_release_and_older_than_its_own() {
    assertRising(Stream.of("0.2.0", "0.2.1", "0.3.0-SNAPSHOT", "0.3.0", "0.3.1-SNAPSHOT", "0.3.1", "0.10.0-SNAPSHOT")
        .map(Product::packageVersion).toList());
  }

  private static void assertRising(List<String> rising) {
    for (var left : rising) {
      for (var right : rising) {
        assertEquals(Integer.signum(rising.indexOf(left) - rising.indexOf(right)),
            Integer.signum(PackageVersions.compare(left, right)), left + " and " + right);
      }
    }
  }
}

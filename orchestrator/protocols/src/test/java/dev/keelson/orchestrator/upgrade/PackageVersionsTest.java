package dev.keelson.orchestrator.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class PackageVersionsTest {
  @Test
  void versions_are_in_the_order_of_dpkg() {
    var rising = List.of("0.9", "0.10~rc1", "0.10", "0.10-2", "0.10-10", "0.10a", "0.10+local", "0.10.1", "1:0.1");
    for (var left : rising) {
      for (var right : rising) {
        assertEquals(Integer.signum(rising.indexOf(left) - rising.indexOf(right)),
            Integer.signum(PackageVersions.compare(left, right)), left + " and " + right);
      }
    }
  }
}

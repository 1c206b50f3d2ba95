package dev.keelson.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CurrentJdkScriptTest {
  @ParameterizedTest
  @CsvSource({"25.0.100, JAVA_VERSION_DATE, 90, 0", "25.0.100, JAVA_VERSION_DATE, 120, 1", "25.0.100, OTHER, 0, 1",
      "25.0.3, JAVA_VERSION_DATE, 0, 1", "25, JAVA_VERSION_DATE, 0, 1", "'', JAVA_VERSION_DATE, 0, 1"})
  void a_release_needs_the_latest_quarterly_update(String version, String key, int days, int exitCode,
      @TempDir Path jdk) throws Exception {
    Files.writeString(jdk.resolve("release"),
        "JAVA_VERSION=\"" + version + "\"\n" + key + "=\"" + LocalDate.now(ZoneOffset.UTC).minusDays(days) + "\"\n");
    assertEquals(exitCode, new ProcessBuilder("scripts/current-jdk.sh", jdk.toString()).start().waitFor());
  }
}

package dev.keelson.agent.runtime.gc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.node.machine.Capacity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GarbageCollectionTest {
  private static final Instant START = Instant.parse("2026-11-21T22:00:00Z");
  private static final Path LOG = Path.of("0.log");

  private static ImageInfo image(String id, long bytes) {
    return new ImageInfo(id, List.of(id), bytes, id.equals("pause"));
  }

  @Test
  void of_dead_containers_the_newest_stays() {
    var containers = List.of(FakeRuntimeContents.container("old", false, 1, LOG),
        FakeRuntimeContents.container("last", false, 3, LOG),
        FakeRuntimeContents.container("older", false, 2, LOG), FakeRuntimeContents.container("now", true, 4, LOG));
    assertEquals(List.of("older", "old"),
        DeadContainers.removable(containers, Set.of("pod")).stream().map(ContainerInfo::id).toList());
    assertEquals(List.of("last", "older", "old"),
        DeadContainers.removable(containers, Set.of()).stream().map(ContainerInfo::id).toList());
  }

  @Test
  void stopped_sandboxes_are_removed_except_the_newest_of_a_pod_that_exists() {
    var sandboxes = List.of(new SandboxInfo("old", "a", false, START),
        new SandboxInfo("being created", "a", false, START.plusSeconds(1)),
        new SandboxInfo("orphan", "b", false, START), new SandboxInfo("terminating", "c", true, START));
    assertEquals(List.of("old", "orphan"),
        DeadSandboxes.removable(sandboxes, Set.of("a")).stream().map(SandboxInfo::id).toList());
  }

  @Test
  void the_image_that_was_of_use_longest_ago_goes_first() {
    var images = Stream.of("a", "b", "c", "pause").map(id -> image(id, 10)).toList();
    var ages = new ImageAges(ImageLifetime.DEFAULT);
    ages.recordImages(images, Set.of("a", "b", "c"), START);
    ages.recordImages(images, Set.of("b", "c"), START.plusSeconds(60));
    ages.recordImages(images, Set.of("c"), START.plusSeconds(120));
    var now = START.plusSeconds(180);
    assertEquals(List.of("a"), ids(ages.unneeded(images, Set.of("c"), 10, now)));
    assertEquals(List.of("a", "b"), ids(ages.unneeded(images, Set.of("c"), 11, now)));
    assertEquals(List.of(), ids(ages.unneeded(images, Set.of("c"), 0, now)));
  }

  @Test
  void an_image_that_has_just_come_stays() {
    var images = List.of(image("a", 10));
    var ages = new ImageAges(ImageLifetime.DEFAULT);
    ages.recordImages(images, Set.of(), START);
    assertEquals(List.of(), ids(ages.unneeded(images, Set.of(), 10, START.plusSeconds(119))));
    assertEquals(List.of("a"), ids(ages.unneeded(images, Set.of(), 10, START.plusSeconds(120))));
  }

  @Test
  void an_image_expires_when_it_has_been_unused_for_the_maximum_age() {
    var images = Stream.of("never", "briefly", "always", "pause").map(id -> image(id, 10)).toList();
    var ages = new ImageAges(new ImageLifetime(Duration.ZERO, Duration.ofSeconds(100)));
    var used = Set.of("always");
    ages.recordImages(images, used, START);
    ages.recordUse(Set.of("briefly"), START.plusSeconds(50));
    assertEquals(List.of(), ids(ages.expired(images, used, START.plusSeconds(100))));
    assertEquals(List.of("never"), ids(ages.expired(images, used, START.plusSeconds(101))));
    assertEquals(List.of("never", "briefly"), ids(ages.expired(images, used, START.plusSeconds(151))));
  }

  @Test
  void by_default_no_image_expires_and_a_threshold_of_100_frees_nothing() {
    var images = List.of(image("a", 10));
    var ages = new ImageAges(ImageLifetime.DEFAULT);
    ages.recordImages(images, Set.of(), START);
    assertEquals(List.of(), ages.expired(images, Set.of(), START.plus(Duration.ofDays(1_000))));
    assertEquals(0, new ImageGcThresholds(100, 80).bytesToFree(new Capacity(0, 1_000)));
  }

  private static List<String> ids(List<ImageInfo> images) {
    return images.stream().map(ImageInfo::id).toList();
  }

  @ParameterizedTest(name = "{0} of 1000 free: {1}")
  @CsvSource({"1000, 0", "160, 0", "150, 50", "0, 200"})
  void above_85_percent_the_disk_is_cleared_to_80(long available, long toFree) {
    assertEquals(toFree, ImageGcThresholds.DEFAULT.bytesToFree(new Capacity(available, 1_000)));
  }
}

package dev.keelson.acceptance.crowd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What docs/store/limits.md says about limits, under a load for each. Prints the figures. */
@Tag("store")
final class CrowdIT {
  /** What a member may have whatever comes: Java's heap and network memory, RocksDB's caches, code. */
  private static final long RESIDENT_BYTES_MAX = 560L << 20;

  static Stream<Crowd> few() {
    return crowds(50);
  }

  static Stream<Crowd> many() {
    return crowds(1);
  }

  private static Stream<Crowd> crowds(int part) {
    return Stream.of(new Crowd.Connections(10_000 / part), new Crowd.Watches(100_000 / part),
        new Crowd.Readers(10, true), new Crowd.Readers(200 / part, false),
        new Crowd.SlowWatchers(100 / part), new Crowd.Leases(100_000 / part));
  }

  @ParameterizedTest
  @MethodSource("few")
  void others_are_served_beside_a_crowd(Crowd crowd) throws Exception {
    serve(Program.underTest(), crowd);
  }

  @Tag("soak")
  @ParameterizedTest
  @MethodSource("many")
  void others_are_served_beside_a_large_crowd(Crowd crowd) throws Exception {
    serve(Program.underTest().asInstalled(), crowd);
  }

  private static void serve(Program program, Crowd crowd) throws Exception {
    try (var cluster = Cluster.start(program, 1); crowd) {
      var member = cluster.member(0);
      crowd.prepare(member);
      long before = member.running().residentBytes();
      try (var bystander = new Bystander(member)) {
        crowd.press(member);
        var report = bystander.report();
        long after = member.running().residentBytes();
        System.out.printf("crowd: %s: %d MB, %d MB before; %s%n", crowd, after >> 20, before >> 20, report);
        assertTrue(after < RESIDENT_BYTES_MAX, () -> crowd + ": " + after + " bytes\n" + cluster.logs());
      } catch (Exception | AssertionError failed) {
        throw new AssertionError(crowd + ": " + failed.getMessage() + "\n" + cluster.logs(), failed);
      }
    }
  }
}

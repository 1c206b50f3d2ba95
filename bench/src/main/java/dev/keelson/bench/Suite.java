package dev.keelson.bench;

import dev.keelson.bench.contest.Contest;
import dev.keelson.bench.peer.Contestant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * {@code ./dev bench} without a command: the comparison with etcd and Kubernetes, or with another Keelson.
 *
 * @param parts the parts by name, in the order in which they run
 * @param writesPage whether the results also become the manual's page
 */
record Suite(Contest contest, Map<String, Suite.Part> parts, boolean writesPage) {
  private static final Path PAGE = Path.of("docs/reference/performance.md");

  /** The draft is rewritten after each part. Only a complete run without --quick replaces the page. */
  private static final Path DRAFT = Path.of("bench/target/performance.md");

  interface Part {
    void run() throws IOException, InterruptedException;
  }

  /** Returns the parts that failed; the others run regardless. */
  List<String> run() throws IOException, InterruptedException {
    var setup = setup();
    contest.report().document().accept(setup);
    var failed = new ArrayList<String>();
    long began = contest.time().monotonicNanos();
    for (var part : parts.entrySet()) {
      contest.progress("== %s (after %.1f minutes)".formatted(part.getKey(), contest.time().secondsSince(began) / 60));
      try {
        part.getValue().run();
      } catch (IOException | RuntimeException failure) {
        contest.progress("bench: " + part.getKey() + " failed: " + failure);
        failed.add(part.getKey());
      }
      if (writesPage) {
        write(DRAFT, setup);
      }
    }
    if (writesPage && failed.isEmpty() && !contest.plan().quick()) {
      write(PAGE, setup);
    }
    contest.progress("== done after %.1f minutes".formatted(contest.time().secondsSince(began) / 60));
    return failed;
  }

  private void write(Path file, String setup) throws IOException {
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    Files.writeString(file, contest.page().markdown(setup));
    contest.progress("wrote " + file);
  }

  private String setup() throws IOException, InterruptedException {
    return "Measured with %s on Java %d, on %d cores (%s), with data on %s. Rounds: %d.".formatted(
        Contestant.versioned("Keelson", contest.ours().server().orElseThrow().program()).name(),
        Runtime.version().feature(), Runtime.getRuntime().availableProcessors(), System.getProperty("os.arch"),
        Files.getFileStore(contest.plan().under()).type(), contest.plan().rounds());
  }
}

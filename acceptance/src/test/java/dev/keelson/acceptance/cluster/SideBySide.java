package dev.keelson.acceptance.cluster;

import static java.util.Objects.requireNonNullElse;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Plays files a few at a time, since most of a play is waiting; each is a test all the same. */
public final class SideBySide {
  private static final int AT_ONCE = 3;

  private SideBySide() {}

  /** What is done with a file. */
  public interface Play {
    void play(Path file) throws Exception;
  }

  /** Begins at once; the tests only tell how each file ended. */
  public static Stream<DynamicTest> tests(List<Path> files, Play play) {
    var players = Executors.newFixedThreadPool(AT_ONCE);
    var tests = files.stream().map(file -> {
      var played = players.submit(() -> {
        play.play(file);
        return file;
      });
      return DynamicTest.dynamicTest(String.valueOf(file.getFileName()), () -> {
        try {
          played.get();
        } catch (ExecutionException failed) {
          throw requireNonNullElse(failed.getCause(), failed);
        }
      });
    }).toList();
    players.shutdown();
    return tests.stream();
  }
}

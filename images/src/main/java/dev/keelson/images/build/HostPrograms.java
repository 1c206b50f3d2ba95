package dev.keelson.images.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.file.SearchPath;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the programs and shared libraries of this machine. */
public final class HostPrograms {
  /** A line of ldd: "name => /path (address)", or "/path (address)" for the dynamic linker. */
  private static final Pattern LIBRARY = Pattern.compile("(?m)^\\s+(?:\\S+ => )?(/.*) \\(0x\\p{XDigit}+\\)$");

  /** The exit status of a command, and its standard output and standard error together. */
  public record Outcome(int status, String output) {}

  private HostPrograms() {}

  /** Prefers the system's own program, whose libraries are at the usual places, to others on the PATH. */
  public static Optional<Path> program(String name) {
    var path = "/usr/sbin:/usr/bin:/sbin:/bin:" + System.getenv().getOrDefault("PATH", "");
    return SearchPath.find(name, path);
  }

  /** The libraries that these files load, directly or not. A script or a static program has none. */
  public static SortedSet<Path> libraries(Collection<Path> files) throws IOException {
    var command = new ArrayList<>(List.of("ldd"));
    files.forEach(file -> command.add(file.toString()));
    return librariesIn(run(command).output());
  }

  static SortedSet<Path> librariesIn(String listing) {
    var libraries = new TreeSet<Path>();
    LIBRARY.matcher(listing).results().forEach(line -> libraries.add(Path.of(line.group(1)).normalize()));
    return libraries;
  }

  public static Outcome run(List<String> command) throws IOException {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    // With these variables, ldd would report library paths that a container does not search.
    builder.environment().keySet().removeAll(List.of("LD_LIBRARY_PATH", "LD_PRELOAD"));
    builder.environment().put("LC_ALL", "C");
    var process = builder.start();
    process.getOutputStream().close();
    try (var output = process.getInputStream()) {
      var text = new String(output.readAllBytes(), UTF_8);
      return new Outcome(process.waitFor(), text);
    } catch (InterruptedException interrupted) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException(command.getFirst() + " was interrupted");
    }
  }
}

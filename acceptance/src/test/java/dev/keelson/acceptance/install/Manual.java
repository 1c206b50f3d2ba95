package dev.keelson.acceptance.install;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The commands of pages in docs. A test plays them as they stand there, with its values for the placeholders. */
final class Manual {
  private static final Pattern SECTION = Pattern.compile("(?ms)^##+ (.*?)$(.*?)(?=^##|\\z)");
  private static final Pattern COMMANDS = Pattern.compile("(?ms)^```sh\n(.*?)^```$");
  private static final Pattern PLACE = Pattern.compile("On ([^.:]+):\\s*\\z");
  private static final Pattern SERVER_LINE = Pattern.compile("(?m)sudo keelson join --as=server (\\S+)@\\S+$");
  private static final Pattern NODE_LINE = Pattern.compile("(?m)sudo keelson join ([^-\\s]\\S+)@\\S+$");

  private final List<String> pages;
  private final Map<String, String> blocks = new LinkedHashMap<>();
  private final Map<String, String> places = new HashMap<>();
  private final Map<String, String> values = new HashMap<>();
  private final Set<String> unplayed = new TreeSet<>();

  static Manual docker() {
    return new Manual(List.of("start/docker.md"));
  }

  static Manual install() {
    return new Manual(List.of("start/install.md"));
  }

  static Manual store() {
    return new Manual(List.of("store/README.md", "store/members.md", "store/recovery.md", "store/security.md"));
  }

  /** The procedures for a cluster. */
  static Manual operations() {
    return new Manual(List.of("operate/cluster.md", "operate/backups.md", "operate/restore.md",
        "operate/upgrades.md", "operate/support-bundle.md"));
  }

  private Manual(List<String> pages) {
    this.pages = pages;
    try {
      for (var page : pages) {
        for (var section : SECTION.matcher(Files.readString(Path.of("..", "docs", page))).results().toList()) {
          var found = COMMANDS.matcher(section.group(2)).results().toList();
          for (int i = 0; i < found.size(); i++) {
            var name = section.group(1) + (i == 0 ? "" : " " + (i + 1));
            assertNull(blocks.put(name, found.get(i).group(1)), page + " repeats the heading " + name);
            var place = PLACE.matcher(section.group(2).substring(0, found.get(i).start()));
            if (place.find()) {
              places.put(name, place.group(1));
            }
          }
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    unplayed.addAll(blocks.keySet());
    values.put("VERSION_amd64", String.valueOf(Packages.deb().getFileName()).replaceAll("^keelson_|\\.deb$", ""));
  }

  /**
   * Runs a block of commands in a directory that has the shared files, and returns its output.
   *
   * @param block the heading of its section; for a later block also its number there, as in {@code Heading 2}
   */
  String play(String block, Shell machine) {
    return machine.succeeds(commands(block));
  }

  /** For a caller that plays the block itself. */
  String commands(String block) {
    var commands = blocks.get(block);
    assertNotNull(commands, () -> pages + " have no block \"" + block + "\", but " + blocks.keySet());
    for (var value : values.entrySet()) {
      commands = commands.replace(value.getKey(), value.getValue());
    }
    synchronized (unplayed) {
      unplayed.remove(block);
    }
    return "cd /root; cp -sn /mnt/*.* . || true\n" + commands;
  }

  /** Where the page says to run a block: {@code m1 and m2} if it follows "On m1 and m2:". */
  String place(String block) {
    return requireNonNull(places.get(block), () -> pages + " do not say where to run \"" + block + "\"");
  }

  /** Takes the tokens from what {@code keelson init} has printed. */
  void learnTokens(String printed) {
    for (var line : Map.of("SERVER-TOKEN", SERVER_LINE, "NODE-TOKEN", NODE_LINE).entrySet()) {
      var found = line.getValue().matcher(printed);
      assertTrue(found.find(), () -> "no line with the " + line.getKey() + " in:\n" + printed);
      values.put(line.getKey(), found.group(1));
    }
  }

  String nodeToken() {
    return requireNonNull(values.get("NODE-TOKEN"));
  }

  List<String> unplayed() {
    synchronized (unplayed) {
      return List.copyOf(unplayed);
    }
  }
}

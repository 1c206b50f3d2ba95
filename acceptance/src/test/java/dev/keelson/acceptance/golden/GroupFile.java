package dev.keelson.acceptance.golden;

import dev.keelson.acceptance.transcript.Entry;
import dev.keelson.acceptance.transcript.Transcript;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file of the golden list: a {@link Transcript} without answers, because Debian's etcdctl gives them in the same run.
 * Each section is a group, which begins with an empty store.
 *
 * <pre>
 * $ etcdctl watch a --rev={2}
 * % killed after 3 lines
 * $ etcdctl lock l
 * % interrupted after 1 line
 * $ etcdctl txn -i
 * % in a terminal
 * &lt; typed
 * $ etcdctl ls
 * % in any order
 * $ etcdctl version
 * % server differs: the reason why our server answers otherwise
 * $ etcdctl completion bash
 * &#64; differs: the reason why ours answers otherwise
 * what ours prints
 * ...
 * exit 0
 * </pre>
 *
 * <p>{@code {2}} is a revision, counted as if the store were new: {@code {1}} is where the group begins. In files of
 * the v2 API it is an index: {@code {1}} is the index of the group's first write. {@code {lease1}} is the first lease
 * that was granted, {@code {endpoint}} the server's address, {@code {member}} its id.
 */
final class GroupFile {
  private static final String SERVER_DIFFERS = "server differs: ";
  private static final Pattern ENDED = Pattern.compile("(killed|interrupted) after (\\d+) lines?");

  private GroupFile() {}

  static List<Group> read(Path file, Group.Api api) {
    return Transcript.read(file).sections().stream()
        .map(section -> new Group(section.title(), api, section.entries().stream().map(GroupFile::line).toList()))
        .toList();
  }

  private static Line line(Entry entry) {
    if (!entry.answer().isEmpty()) {
      throw new IllegalStateException(entry.place() + ": a line below it has no mark: " + entry.answer());
    }
    Line.Ending ending = new Line.Ending.Own();
    var manner = Line.Manner.PLAIN;
    var server = Optional.<String>empty();
    for (var note : entry.notes()) {
      var ended = ENDED.matcher(note);
      if (ended.matches()) {
        int lines = Integer.parseInt(ended.group(2));
        ending = ended.group(1).equals("killed") ? new Line.Ending.Killed(lines) : new Line.Ending.Interrupted(lines);
      } else if (note.startsWith(SERVER_DIFFERS)) {
        server = Optional.of(note.substring(SERVER_DIFFERS.length()));
      } else {
        manner = switch (note) {
          case "in a terminal" -> Line.Manner.IN_TERMINAL;
          case "in any order" -> Line.Manner.IN_ANY_ORDER;
          default -> throw new IllegalStateException(entry.place() + ": no such note: " + note);
        };
      }
    }
    return new Line(entry.place(), entry.command(), entry.input(), ending, manner, entry.intended(), server);
  }
}

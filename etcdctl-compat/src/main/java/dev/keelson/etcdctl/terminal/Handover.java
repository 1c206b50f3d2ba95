package dev.keelson.etcdctl.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The notes of {@code etcdctl-quick} on what it did before Java took its place; none if it did not run. */
public record Handover(List<String> notes) {
  private static final String VARIABLE = "KEELSON_ETCDCTL_HANDOVER";

  public Handover {
    notes = List.copyOf(notes);
  }

  public static Handover of(Map<String, String> environment) {
    return new Handover(List.of(environment.getOrDefault(VARIABLE, "").split(" ")));
  }

  /** The methods that were called, such as {@code KV/Put}, in the order of their streams. */
  public List<String> calls() {
    return values("call=");
  }

  /** The file with everything that the server sent; only if there are {@link #calls}. */
  public String recordFile() {
    return "/proc/self/fd/" + values("record=").getFirst();
  }

  /** Whether the last call had no response within the command's timeout. */
  public boolean isLate() {
    return notes.contains("late");
  }

  /** Whether the command's own request was sent, so that it usually needs no further connection. */
  public boolean isUnary() {
    return notes.contains("unary");
  }

  /** Whether SIGINT and SIGTERM are blocked, and the standard input is a signalfd(2) for them. */
  public boolean holdsSignals() {
    return notes.contains("signals");
  }

  /** Present if only the release of a lock is left: its command's status as from waitpid(2), or 0 without one. */
  public OptionalInt status() {
    var statuses = values("status=");
    return statuses.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(statuses.getFirst()));
  }

  /** Where a watch has to continue; {@code otherwise} if it has not begun. */
  public long revision(long otherwise) {
    var revisions = values("revision=");
    return revisions.isEmpty() ? otherwise : Long.parseLong(revisions.getFirst());
  }

  private List<String> values(String prefix) {
    var values = new ArrayList<String>();
    for (var note : notes) {
      if (note.startsWith(prefix)) {
        values.add(note.substring(prefix.length()));
      }
    }
    return values;
  }
}

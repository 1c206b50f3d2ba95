package dev.keelson.etcdctl.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The state that the C program {@code etcdctl-quick} passes to Java when it execs it; empty if it did not run. */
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
  public boolean isTimedOut() {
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

  /** If only a lock's release remains, returns its command's waitpid(2) status, or 0 if it had no command. */
  public OptionalInt status() {
    var statuses = values("status=");
    return statuses.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(statuses.getFirst()));
  }

  /** Returns the revision at which a watch must resume, or {@code otherwise} if it has not begun. */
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

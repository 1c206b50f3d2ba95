package dev.keelson.etcdctl.terminal;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.util.Map;
import java.util.function.IntSupplier;

/** The standard streams and environment variables of a command. */
public record Terminal(InputStream in, Output out, Output err, Map<String, String> environment, Time time) {
  /** Uses the file descriptors directly, because Java's print streams add 10 ms and depend on the locale. */
  public static Terminal ofThisProcess() {
    System.setProperty("java.util.logging.manager", SilentLogs.class.getName());
    return new Terminal(
        new FileInputStream(FileDescriptor.in),
        new Output(new FileOutputStream(FileDescriptor.out)),
        new Output(new FileOutputStream(FileDescriptor.err)),
        ProcessInputs.environment(),
        SystemTime.CLOCK);
  }

  /** Prints a line to standard error. Flushes standard output first, to keep the order on a shared terminal. */
  public void printError(String line) {
    out.flush();
    err.println(line);
    err.flush();
  }

  /** Runs a program and writes the rest of its output. Returns its exit code, or that of a failed write. */
  public int run(IntSupplier program) {
    try {
      int code = program.getAsInt();
      flush();
      return code;
    } catch (Failure unwritten) {
      if (!unwritten.text().isEmpty()) {
        System.err.println("Error: " + unwritten.text()); // unlike err, it ignores a further failure
      }
      return unwritten.exitCode();
    }
  }

  public void flush() {
    out.flush();
    err.flush();
  }
}

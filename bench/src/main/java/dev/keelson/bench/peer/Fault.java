package dev.keelson.bench.peer;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A way in which processes fail. */
public enum Fault {
  /** A crash: the kernel closes the sockets, which others notice at once. */
  KILL("-KILL", "`kill -9`"),

  /** A hung process: nothing responds, but its kernel still accepts connections. */
  FREEZE("-STOP", "SIGSTOP");

  private final String signal;
  private final String title;

  Fault(String signal, String title) {
    this.signal = signal;
    this.title = title;
  }

  public String title() {
    return title;
  }

  public void inject(List<Long> pids) throws IOException, InterruptedException {
    Programs.run(Stream.concat(Stream.of("kill", signal), pids.stream().map(String::valueOf)).toList());
  }
}

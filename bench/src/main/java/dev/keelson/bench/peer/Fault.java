package dev.keelson.bench.peer;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A way in which processes fail. */
public enum Fault {
  /** A crash: the kernel closes the sockets, which others notice at once. */
  KILL("-KILL"),

  /** Like a dead machine: connections stay open, and nothing responds. */
  FREEZE("-STOP");

  private final String signal;

  Fault(String signal) {
    this.signal = signal;
  }

  public void inflict(List<Long> pids) throws IOException, InterruptedException {
    Programs.run(Stream.concat(Stream.of("kill", signal), pids.stream().map(String::valueOf)).toList());
  }
}

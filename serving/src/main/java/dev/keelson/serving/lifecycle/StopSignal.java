package dev.keelson.serving.lifecycle;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The signals that stop a server. */
public enum StopSignal {
  HUP(1, "hangup"),
  INT(2, "interrupt"),
  TERM(15, "terminated");

  private final int number;
  private final String text;

  StopSignal(int number, String text) {
    this.number = number;
    this.text = text;
  }

  public int number() {
    return number;
  }

  /** As Go prints it. */
  public String text() {
    return text;
  }

  /** The signal by which this process is ending; empty when it ends by itself. */
  public static Optional<StopSignal> received() {
    var threads = Thread.getAllStackTraces().keySet().stream().map(Thread::getName).collect(Collectors.toSet());
    // Java's names for them; a shutdown hook does not get the signal.
    return Stream.of(values()).filter(signal -> threads.contains("SIG" + signal + " handler")).findFirst();
  }
}

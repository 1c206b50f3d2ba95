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

  /** Returns the signal's name as Go prints it. */
  public String text() {
    return text;
  }

  /** Returns the signal that is terminating this process; empty if it exits by itself. */
  public static Optional<StopSignal> received() {
    var threads = Thread.getAllStackTraces().keySet().stream().map(Thread::getName).collect(Collectors.toSet());
    // A shutdown hook is not told the signal, but the JVM names the handler's thread after it.
    return Stream.of(values()).filter(signal -> threads.contains("SIG" + signal + " handler")).findFirst();
  }
}

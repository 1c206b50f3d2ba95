package dev.keelson.agent.pod.probe.wire;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.value.IntOrString;

/** Resolves a port of a container, given by number or name. */
public final class Port {
  private static final int MAX = 65_535;

  private Port() {}

  /** Returns the port number, or fails with the message for an event. */
  public static int of(IntOrString port, Container container) throws BadPort {
    int number = port.isText() ? named(port.toString(), container) : port.intValue();
    if (number < 1 || number > MAX) {
      throw new BadPort("invalid port number: " + number);
    }
    return number;
  }

  /** Looks up a port by name. If there is none, parses the name as a number. */
  private static int named(String name, Container container) throws BadPort {
    var port = container.ports().find(name);
    if (port.isPresent()) {
      return port.get().containerPort();
    }
    if (!name.matches("\\d{1,9}")) {
      throw new BadPort("strconv.Atoi: parsing \"" + name + "\": invalid syntax");
    }
    return Integer.parseInt(name);
  }

  /** The container has no such port. */
  public static final class BadPort extends Exception {
    BadPort(String message) {
      super(message);
    }
  }
}

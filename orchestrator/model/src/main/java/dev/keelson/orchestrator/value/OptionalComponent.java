package dev.keelson.orchestrator.value;

import java.util.Optional;
import java.util.stream.Stream;

/** A built-in component that {@code --disable} turns off in the whole cluster. */
public enum OptionalComponent {
  DNS("dns", "coredns"),
  LOAD_BALANCER("load-balancer", "servicelb");

  /** The values, for messages. */
  public static final String CHOICES = "dns (or coredns) or load-balancer (or servicelb)";

  private final String text;
  private final String k3sName;

  OptionalComponent(String text, String k3sName) {
    this.text = text;
    this.k3sName = k3sName;
  }

  public static Optional<OptionalComponent> parse(String name) {
    return Stream.of(values()).filter(part -> part.text.equals(name) || part.k3sName.equals(name)).findFirst();
  }

  /** Returns the name used in the flag. */
  public String text() {
    return text;
  }
}

package dev.keelson.orchestrator.value;

import java.util.Optional;
import java.util.stream.Stream;

/** A built-in component that {@code --disable} turns off in the whole cluster. */
public enum OptionalPart {
  DNS("dns", "coredns"),
  LOAD_BALANCER("load-balancer", "servicelb");

  /** The values, for messages. */
  public static final String CHOICES = "dns (or coredns) or load-balancer (or servicelb)";

  private final String text;
  private final String inK3s;

  OptionalPart(String text, String inK3s) {
    this.text = text;
    this.inK3s = inK3s;
  }

  public static Optional<OptionalPart> parse(String name) {
    return Stream.of(values()).filter(part -> part.text.equals(name) || part.inK3s.equals(name)).findFirst();
  }

  /** Returns the name used in the flag. */
  public String text() {
    return text;
  }
}

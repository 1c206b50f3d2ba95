package dev.keelson.api.etcd.config;

import dev.keelson.base.GoDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The values of all flags, set or default, and the error messages for invalid ones. */
final class FlagValues {
  private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
  private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

  private final Map<String, String> given;
  private final GivenFlags.Source source;

  /** Most values come from {@code source}; error messages name flags in its notation. */
  FlagValues(Map<String, String> given, GivenFlags.Source source) {
    this.given = Map.copyOf(given);
    this.source = source;
  }

  /** Adds the default peer TLS settings, unless some were set. */
  FlagValues withPeerTlsDefaults(Function<Path, Map<String, String>> peerKeys) {
    if (given.keySet().stream().anyMatch(name -> name.startsWith("peer-"))) {
      return this;
    }
    var keys = peerKeys.apply(MemberSettings.dataDirectory(this));
    return keys.isEmpty() ? this : new FlagValues(PeerDefaults.add(keys, given), source);
  }

  boolean isGiven(String name) {
    return given.containsKey(name);
  }

  String text(String name) {
    return given.getOrDefault(name, flag(name).initial());
  }

  List<String> list(String name) {
    return Stream.of(text(name).split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }

  boolean bool(String name) throws ConfigException {
    return parseBool(text(name)).orElseThrow(() -> invalidValue(name, "expected true or false"));
  }

  long number(String name, long min, long max) throws ConfigException {
    try {
      long value = Long.parseLong(text(name));
      if (value >= min && value <= max) {
        return value;
      }
    } catch (NumberFormatException notANumber) {
      throw invalidValue(name, "expected an integer, such as " + flag(name).initial());
    }
    throw invalidValue(name, "expected a number from " + min + " to " + max);
  }

  Duration duration(String name) throws ConfigException {
    return GoDuration.tryParse(text(name))
        .orElseThrow(() -> invalidValue(name, "expected a duration, such as " + flag(name).initial()));
  }

  /** The flag's default replaces a duration that is zero or negative. */
  Duration positiveDurationOrDefault(String name) throws ConfigException {
    var value = duration(name);
    return value.isPositive() ? value : GoDuration.tryParse(flag(name).initial()).orElseThrow();
  }

  String choice(String name, List<String> words) throws ConfigException {
    String value = text(name);
    if (!words.contains(value)) {
      throw invalidValue(name, "expected one of " + String.join(", ", words));
    }
    return value;
  }

  ConfigException invalidValue(String name, String remedy) {
    return new ConfigException(source.exitCode(),
        "invalid value \"" + text(name) + "\" for " + source.nameOf(flag(name)) + ": " + remedy
            + ". See 'etcd --help'.");
  }

  /** Rejects unsupported flags, validates the flags that have no effect, and returns the names of the latter. */
  List<String> check() throws ConfigException {
    List<String> ineffective = Flags.ALL.stream()
        .filter(flag -> flag.meaning() == Flag.Support.NONE && given.containsKey(flag.name()))
        .map(Flag::name)
        .toList();
    for (Flag flag : Flags.ALL) {
      if (given.containsKey(flag.name())) {
        check(flag);
      }
    }
    return ineffective;
  }

  private void check(Flag flag) throws ConfigException {
    switch (flag.kind()) {
      case BOOL -> bool(flag.name());
      case NUMBER -> number(flag.name(), Long.MIN_VALUE, Long.MAX_VALUE);
      case DURATION -> duration(flag.name());
      case TEXT, LIST -> {}
    }
    boolean isNonDefault = !text(flag.name()).isEmpty() && !text(flag.name()).equals(flag.initial());
    boolean off = flag.kind() == Flag.Kind.BOOL && !bool(flag.name());
    if (flag.meaning() == Flag.Support.NOT_BUILT && isNonDefault && !off) {
      throw unsupported(flag);
    }
  }

  private ConfigException unsupported(Flag flag) {
    return new ConfigException("cannot start with " + source.nameOf(flag) + "=" + text(flag.name())
        + ": this feature is not supported; remove the setting to start.");
  }

  static Optional<Boolean> parseBool(String text) {
    if (TRUE.contains(text)) {
      return Optional.of(true);
    }
    return FALSE.contains(text) ? Optional.of(false) : Optional.empty();
  }

  private static Flag flag(String name) {
    return Flags.named(name).orElseThrow(() -> new IllegalArgumentException("no such flag: " + name));
  }
}

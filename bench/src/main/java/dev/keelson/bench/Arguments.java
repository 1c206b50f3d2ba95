package dev.keelson.bench;

import dev.keelson.bench.peer.Contestant;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A command line. Each accessor removes the arguments that it reads. Only the main thread uses it. */
final class Arguments {
  private final List<String> remaining;

  Arguments(List<String> words) {
    remaining = new ArrayList<>(words);
  }

  Arguments(List<String> words, String command) {
    this(words);
    remaining.remove(command);
  }

  boolean takeFlag(String flag) {
    return remaining.remove(flag);
  }

  /** Takes {@code --name=value}, and returns the value. */
  Optional<String> value(String name) {
    var found = remaining.stream().filter(word -> word.startsWith(name + "=")).findFirst();
    found.ifPresent(remaining::remove);
    return found.map(word -> word.substring(name.length() + 1));
  }

  /** Takes all occurrences of a flag that may be repeated. */
  List<String> values(String name) {
    var all = new ArrayList<String>();
    for (var found = value(name); found.isPresent(); found = value(name)) {
      all.add(found.get());
    }
    return all;
  }

  int number(String name, int defaultValue) {
    var text = value(name);
    if (text.isPresent() && !text.get().matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(name + " must be a positive number, not " + text.get());
    }
    return text.map(Integer::parseInt).orElse(defaultValue);
  }

  /** The parts that {@code --only} names, or all. */
  <T extends Enum<T>> Set<T> only(Class<T> parts) {
    return value("--only").<Set<T>>map(names -> Arrays.stream(names.split(",", -1))
        .map(name -> part(parts, name)).collect(Collectors.toSet())).orElse(EnumSet.allOf(parts));
  }

  private static <T extends Enum<T>> T part(Class<T> parts, String name) {
    var all = EnumSet.allOf(parts);
    return all.stream().filter(part -> part.name().equalsIgnoreCase(name)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("--only: unknown name " + name + "; choose from "
            + all.stream().map(part -> part.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", "))));
  }

  /** The program that serves the Kubernetes API. */
  Path keelson() {
    return Path.of(value("--keelson").orElse("dist/target/keelson/bin/keelson"));
  }

  Contestant ours() {
    return Contestant.keelson("Keelson", keelson());
  }

  /** Returns the build of Keelson that {@code --against} names. */
  Optional<Contestant> baseline() {
    return value("--against").map(product -> Contestant.keelson("baseline", Path.of(product, "bin", "keelson")));
  }

  /** etcd's load program. */
  Path benchmark() {
    return Path.of(value("--benchmark").orElse("benchmark"));
  }

  /** Where data directories are created. */
  Path data() {
    return Path.of(value("--data").orElse(System.getProperty("java.io.tmpdir")));
  }

  void requireNoneLeft() {
    if (!remaining.isEmpty()) {
      throw new IllegalArgumentException("unknown argument " + remaining.getFirst());
    }
  }
}

package dev.keelson.localcluster.kubectl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A command line of kubectl, split by the rules of its flag parser.
 *
 * @param typed all words
 * @param operands the words before {@code --} that are not flags, beginning with the verb
 * @param rest the words after {@code --}, if there is one
 */
record Arguments(List<String> typed, List<Flag> flags, List<Operand> operands, Optional<List<String>> rest) {
  private static final Set<String> GLOBAL_WITH_VALUE = Set.of("as", "as-group", "as-uid", "cache-dir",
      "certificate-authority", "client-certificate", "client-key", "cluster", "context", "kubeconfig", "kuberc",
      "log-flush-frequency", "namespace", "password", "profile", "profile-output", "request-timeout", "server",
      "tls-server-name", "token", "user", "username", "v", "vmodule");
  private static final Set<String> GLOBAL_SWITCHES =
      Set.of("disable-compression", "insecure-skip-tls-verify", "match-server-version", "warnings-as-errors");

  /** The flags of run and exec that take a value. Other verbs are passed on as typed. */
  private static final Set<String> WITH_VALUE = Set.of("annotations", "container", "env", "field-manager", "filename",
      "generator", "grace-period", "hostport", "image", "image-pull-policy", "labels", "limits", "output",
      "override-type", "overrides", "pod-running-timeout", "port", "replicas", "requests", "restart", "schedule",
      "serviceaccount", "template", "timeout");

  private static final Map<Character, String> SHORT_FLAGS = Map.ofEntries(Map.entry('c', "container"),
      Map.entry('f', "filename"), Map.entry('h', "help"), Map.entry('i', "stdin"), Map.entry('l', "labels"),
      Map.entry('n', "namespace"), Map.entry('o', "output"), Map.entry('q', "quiet"), Map.entry('r', "replicas"),
      Map.entry('s', "server"), Map.entry('t', "tty"), Map.entry('v', "v"));

  /**
   * A flag.
   *
   * @param name its long name, or the letter of an unknown short flag
   * @param value null if none was given
   * @param position the index of its word
   */
  record Flag(String name, @Nullable String value, int position) {
    boolean isGlobal() {
      return GLOBAL_WITH_VALUE.contains(name) || GLOBAL_SWITCHES.contains(name);
    }

    boolean lacksValue() {
      return value == null && takesValue(name);
    }

    /** Formats the flag as a single argument. */
    String word() {
      return (name.length() == 1 ? "-" : "--") + name + (value == null ? "" : "=" + value);
    }

    /** Formats the flag without credentials, for messages and annotations. */
    String redacted() {
      return name.equals("token") || name.equals("password") ? "--" + name + "=REDACTED" : word();
    }
  }

  record Operand(String word, int position) {}

  static Arguments parse(List<String> typed) {
    var flags = new ArrayList<Flag>();
    var operands = new ArrayList<Operand>();
    for (int i = 0; i < typed.size(); i++) {
      var word = typed.get(i);
      if (word.equals("--")) {
        return new Arguments(typed, flags, operands, Optional.of(typed.subList(i + 1, typed.size())));
      }
      if (!word.startsWith("-") || word.length() == 1) {
        operands.add(new Operand(word, i));
        continue;
      }
      flags.addAll(word.startsWith("--") ? List.of(longFlag(word, i)) : shortFlags(word, i));
      if (flags.getLast().lacksValue() && i + 1 < typed.size()) {
        flags.add(new Flag(flags.removeLast().name(), typed.get(i + 1), i));
        i++;
      }
    }
    return new Arguments(typed, flags, operands, Optional.empty());
  }

  private static Flag longFlag(String word, int position) {
    var parts = word.substring(2).split("=", 2);
    return new Flag(parts[0], parts.length == 2 ? parts[1] : null, position);
  }

  /** Parses a word such as {@code -it}, {@code -oyaml} or {@code -o=yaml}. */
  private static List<Flag> shortFlags(String word, int position) {
    var flags = new ArrayList<Flag>();
    for (int i = 1; i < word.length(); i++) {
      var name = SHORT_FLAGS.getOrDefault(word.charAt(i), word.substring(i, i + 1));
      var tail = word.substring(i + 1);
      if (tail.startsWith("=") || (takesValue(name) && !tail.isEmpty())) {
        flags.add(new Flag(name, tail.replaceFirst("^=", ""), position));
        break;
      }
      flags.add(new Flag(name, null, position));
    }
    return flags;
  }

  private static boolean takesValue(String name) {
    return GLOBAL_WITH_VALUE.contains(name) || WITH_VALUE.contains(name);
  }

  String verb() {
    return operands.isEmpty() ? "" : operands.getFirst().word();
  }

  boolean has(String name) {
    return !values(name).isEmpty();
  }

  /** Returns the value of each occurrence, or "true" where it has none. */
  List<String> values(String name) {
    return flags.stream().filter(flag -> flag.name().equals(name))
        .map(flag -> flag.value() == null ? "true" : flag.value()).toList();
  }

  /** The last occurrence wins. An empty value stands for the default. */
  Optional<String> value(String name) {
    return values(name).reversed().stream().findFirst().filter(value -> !value.isEmpty());
  }

  boolean isOn(String name) {
    return value(name).filter(value -> !value.matches("0|f|F|false|False|FALSE")).isPresent();
  }

  List<String> words(Predicate<Flag> filter) {
    return flags.stream().filter(filter).map(Flag::word).toList();
  }

  List<String> redacted(Predicate<Flag> filter) {
    return flags.stream().filter(filter).map(Flag::redacted).toList();
  }
}

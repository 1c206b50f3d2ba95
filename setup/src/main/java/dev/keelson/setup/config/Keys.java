package dev.keelson.setup.config;

import dev.keelson.api.etcd.config.MemberFlag;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Model.OptionSpec;

/** The keys of the configuration file: the flags of the two commands, and those of etcd, which the server takes too. */
public final class Keys {
  public static final String JOIN = "join";
  public static final String DATA_DIR = "data-dir";
  public static final String WITNESS = "witness";

  /** Flags that are not settings. With etcd's config-file, the member would ignore all other keys. */
  private static final Set<String> NO_SETTINGS = Set.of("help", "version", "config-file");

  /** Flags that are declared as one text, but hold a list with commas. */
  private static final Set<String> COMMA_LISTS = Set.of(
      "initial-cluster", "feature-gates", "cluster-cidr", "service-cluster-ip-range", "eviction-hard", "eviction-soft");

  private static final Map<String, Key> SERVER_KEYS = read(Program.SERVER);
  private static final Map<String, Key> AGENT_KEYS = read(Program.AGENT);

  private Keys() {}

  /** Returns the keys of a program, sorted by name. */
  public static Collection<Key> of(Program program) {
    return List.copyOf(table(program).values());
  }

  public static Optional<Key> find(Program program, String name) {
    return Optional.ofNullable(table(program).get(name)).or(() -> MemberFlag.named(name)
        .flatMap(flag -> Optional.ofNullable(table(program).get(flag.name()))).filter(Key::isEtcd));
  }

  /** The key of that name in either program. */
  public static Optional<Key> find(String name) {
    return find(Program.SERVER, name).or(() -> find(Program.AGENT, name));
  }

  /** Whether both programs have the key, but must not get the same value. */
  static boolean needsSection(String name) {
    return name.equals(DATA_DIR);
  }

  private static Map<String, Key> table(Program program) {
    return program == Program.SERVER ? SERVER_KEYS : AGENT_KEYS;
  }

  private static Map<String, Key> read(Program program) {
    var keys = new TreeMap<String, Key>();
    if (program == Program.SERVER) {
      MemberFlag.all().forEach(flag -> keys.put(flag.name(), key(flag)));
    }
    program.parser().getCommandSpec().options().stream().map(Keys::key).forEach(key -> keys.put(key.name(), key));
    keys.keySet().removeAll(NO_SETTINGS);
    return keys;
  }

  private static Key key(MemberFlag flag) {
    var form = flag.isBoolean() ? Key.Form.BOOLEAN : flag.isList() ? Key.Form.JOINED : textForm(flag.name());
    return new Key(flag.name(), form, flag.name().endsWith("-file") || flag.name().endsWith("-dir"), true);
  }

  private static Key key(OptionSpec option) {
    var name = option.longestName().substring(2);
    var type = option.typeInfo();
    Key.Form form;
    if (type.isMultiValue()) {
      form = type.isMap() ? Key.Form.MAP : Key.Form.REPEATED;
    } else {
      form = type.isBoolean() ? Key.Form.BOOLEAN : textForm(name);
    }
    return new Key(name, form, Arrays.asList(option.auxiliaryTypes()).contains(Path.class), false);
  }

  private static Key.Form textForm(String name) {
    return COMMA_LISTS.contains(name) ? Key.Form.JOINED : Key.Form.SINGLE;
  }
}

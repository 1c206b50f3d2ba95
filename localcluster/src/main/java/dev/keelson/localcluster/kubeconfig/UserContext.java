package dev.keelson.localcluster.kubeconfig;

import dev.keelson.base.TextFile;
import dev.keelson.localcluster.machine.Account;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.machine.Programs;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a cluster's context to a user's kubeconfig, and removes it again. The file {@code contexts} of the cluster lists
 * the kubeconfigs that have it. The cluster works without it, so failures are warnings.
 */
public record UserContext(Layout layout, Executor executor) {
  /** The servers of {@code keelson init} write and read the kubeconfigs in this directory. */
  private static final Path SERVER_DATA = Path.of("/var/lib/keelson");

  /**
   * A context that was added.
   *
   * @param isUsual whether kubectl reads that file by default
   */
  public record Added(String name, Path file, boolean isUsual) {}

  public Optional<Added> add(Map<String, String> environment) {
    var setting = layout.settings().get(Setting.KUBECONFIG);
    if (setting.equals("none")) {
      return Optional.empty();
    }
    var defaultFile = defaultFile(environment);
    var file = setting.isEmpty() ? defaultFile : new OwnedFile(defaultFile.owner(), Path.of(setting));
    if (file.path().startsWith(SERVER_DATA) || layout.indexes().stream().map(layout::kubeconfig)
        .anyMatch(file.path()::equals)) {
      executor.print("no context was added to " + file.path()
          + ", which a server writes: name a file with --kubeconfig");
      return Optional.empty();
    }
    try {
      var contexts = Contexts.parse(file.read());
      var name = contexts.add(layout, Contexts.parse(TextFile.read(layout.kubeconfig(0))), SavedSettings::exist);
      var list = Stream.concat(files().stream(), Stream.of(file)).distinct()
          .map(each -> each.owner() + " " + each.path() + "\n").collect(Collectors.joining());
      executor.execute(List.of(new Step.Write(layout.file("contexts"), list, "rw-------")));
      file.write(contexts.yaml());
      return Optional.of(new Added(name, file.path(), file.equals(defaultFile)));
    } catch (IOException failed) {
      executor.print("warning: no context was added to " + file.path() + " (" + failed.getMessage()
          + "): correct that and run this command again, or name another file with --kubeconfig");
      return Optional.empty();
    }
  }

  public void remove() throws IOException {
    for (var file : files()) {
      try {
        var contexts = Contexts.parse(file.read());
        if (contexts.remove(layout.directory())) {
          file.write(contexts.yaml());
          executor.print("removed the context from " + file.path());
        }
      } catch (IOException failed) {
        executor.print("warning: failed to remove the context from " + file.path() + " (" + failed.getMessage()
            + "): remove it with \"kubectl config delete-context\"");
      }
    }
  }

  private List<OwnedFile> files() throws IOException {
    return TextFile.textIfExists(layout.file("contexts")).lines().filter(line -> line.matches("(-|\\d+:\\d+) /.*"))
        .map(line -> line.split(" ", 2)).map(words -> new OwnedFile(words[0], Path.of(words[1]))).toList();
  }

  /** Returns kubectl's default file. The first one in KUBECONFIG takes precedence for all entries. */
  static OwnedFile defaultFile(Map<String, String> environment) {
    var caller = sudoCaller(environment);
    var home = caller.map(entry -> Path.of(entry.get(5))).orElseGet(Account::home);
    var path = Stream.of(environment.getOrDefault("KUBECONFIG", "").split(":")).filter(each -> !each.isEmpty())
        .findFirst().map(Path::of).orElse(home.resolve(".kube/config"));
    return new OwnedFile(caller.map(entry -> entry.get(2) + ":" + entry.get(3)).orElse(OwnedFile.SELF),
        path.toAbsolutePath().normalize());
  }

  /** Returns the passwd fields of the user who ran sudo; empty in a root shell, where kubectl also runs as root. */
  private static Optional<List<String>> sudoCaller(Map<String, String> environment) {
    var user = environment.getOrDefault("SUDO_UID", environment.getOrDefault("SUDO_USER", ""));
    if (user.isEmpty() || !Account.isRoot()
        || environment.getOrDefault("SUDO_COMMAND", "").matches("\\S*/(\\w*sh|su)( -| root)*")) {
      return Optional.empty();
    }
    return Programs.run(List.of("getent", "passwd", "--", user), "").lines().stream()
        .map(line -> List.of(line.split(":", -1))).filter(entry -> entry.size() == 7 && !entry.get(2).equals("0"))
        .findFirst();
  }
}

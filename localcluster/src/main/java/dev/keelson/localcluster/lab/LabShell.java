package dev.keelson.localcluster.lab;

import dev.keelson.localcluster.kubectl.KubectlCommand;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The environment of {@code keelson lab}. Its programs are files in lib/lab/bin and not aliases, so that scripts and
 * {@code watch} find them too.
 *
 * @param home the installed tree
 * @param directory the cluster's directory
 * @param kubectl the path of the real kubectl
 */
record LabShell(Path home, Path directory, Optional<Path> kubectl) {
  /** Set only in the lab, to the cluster's directory. */
  static final String VARIABLE = "KEELSON_LAB";

  /** The launcher saves the caller's locale in this variable before it sets one for Java. */
  private static final String LOCALE = "KEELSON_CALLERS_LC_ALL";

  /** Runs the command, or bash if it is empty. */
  List<String> commandLine(Map<String, String> environment, List<String> command) {
    var lab = home.resolve("lib/lab");
    var locale = environment.getOrDefault(LOCALE, "");
    // With sudo's variables, "keelson up" would try to write the lab's kubeconfig as the user who ran sudo.
    var words = new ArrayList<>(List.of("/usr/bin/env", "-u", LOCALE, "-u", "LC_ALL", "-u", "SUDO_UID",
        "-u", "SUDO_USER",
        "PATH=" + lab.resolve("bin") + ":" + environment.getOrDefault("PATH", "/usr/bin:/bin") + ":"
            + home.resolve("bin"),
        VARIABLE + "=" + directory, "KEELSON_RUN=" + directory,
        "KUBECONFIG=" + new Layout(directory, Settings.DEFAULT).labKubeconfig()));
    if (!locale.isEmpty()) {
      words.add("LC_ALL=" + locale);
    }
    kubectl.ifPresent(real -> words.add(KubectlCommand.VARIABLE + "=" + real));
    words.addAll(command.isEmpty() ? List.of("bash", "--rcfile", lab.resolve("bashrc").toString()) : command);
    return words;
  }
}

package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.release.Release;

/**
 * An admission plugin with its name.
 *
 * @param name the name in kube-apiserver's flags
 * @param standard whether it is enabled by default
 */
record Plugin(String name, boolean standard, Mutator mutator, Checker checker) {
  private static final Mutator NO_OP = _ -> { };
  private static final Checker ALLOW_ALL = _ -> { };

  static Plugin mutating(String name, Mutator mutator) {
    return new Plugin(name, true, mutator, ALLOW_ALL);
  }

  static Plugin checking(String name, Checker checker) {
    return new Plugin(name, true, NO_OP, checker);
  }

  static <P extends Mutator & Checker> Plugin both(String name, P plugin) {
    return new Plugin(name, true, plugin, plugin);
  }

  /** Makes the plugin a no-op in releases before {@code first}; flags may still name it. */
  Plugin since(Release first, Release release) {
    return release.atLeast(first) ? this : new Plugin(name, standard, NO_OP, ALLOW_ALL);
  }

  Plugin optional() {
    return new Plugin(name, false, mutator, checker);
  }
}

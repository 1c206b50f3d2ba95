package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.defaults.CoreDefaults;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.value.Names;

/** Adds the finalizer that keeps a namespace until it is empty. */
final class NamespaceFinalizer {
  private static final String NAME = "kubernetes";

  private NamespaceFinalizer() {}

  static void onCreate(Namespace namespace) {
    var finalizers = namespace.editSpec().editFinalizers();
    if (!finalizers.contains(NAME)) {
      finalizers.add(NAME);
    }
    // A generated name needs its label too. An invalid name must not cause a second error, about the label.
    if (Names.labelErrors(namespace.name()).isEmpty()) {
      CoreDefaults.namespace(namespace);
    }
  }

  /** A namespace's own finalizers change only through its subresource finalize. */
  static void onUpdate(Namespace namespace, Namespace old) {
    namespace.editSpec().setFinalizers(old.spec().finalizers()).omitEmpty();
  }
}

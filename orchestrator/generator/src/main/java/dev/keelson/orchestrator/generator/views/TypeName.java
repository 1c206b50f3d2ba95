package dev.keelson.orchestrator.generator.views;

/**
 * A named type of Kubernetes.
 *
 * @param groupVersion the name in the tables, such as {@code core/v1}
 */
record TypeName(String groupVersion, String name) {
  String javaPackage() {
    return "dev.keelson.orchestrator.types." + groupVersion.replace('/', '.');
  }

  /** Returns the name to use in the code of another type, qualified if their packages differ. */
  String referenceFrom(TypeName user) {
    return user.groupVersion.equals(groupVersion) ? name : javaPackage() + "." + name;
  }
}

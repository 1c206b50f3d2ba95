package dev.keelson.orchestrator.generator.views;

/**
 * A named type of Kubernetes.
 *
 * @param groupVersion as the table has it: {@code core/v1}
 */
record TypeName(String groupVersion, String name) {
  String javaPackage() {
    return "dev.keelson.orchestrator.types." + groupVersion.replace('/', '.');
  }

  /** The name in the code of another type. */
  String seenFrom(TypeName user) {
    return user.groupVersion.equals(groupVersion) ? name : javaPackage() + "." + name;
  }
}

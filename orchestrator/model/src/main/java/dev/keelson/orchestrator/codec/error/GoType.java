package dev.keelson.orchestrator.codec.error;

/** The name of a Go type in an error message, at a given depth of nested lists and maps. */
public record GoType(String printed, int levels) {
  /** Returns the element type, such as {@code v1.Container} for {@code []v1.Container} at level 1. */
  public String text() {
    var type = printed;
    for (var level = 0; level < levels; level++) {
      type = element(type);
    }
    return type;
  }

  private static String element(String type) {
    if (type.startsWith("[]")) {
      return bare(type.substring(2));
    }
    if (type.startsWith("map[")) {
      return bare(type.substring(type.indexOf(']') + 1));
    }
    // The API's named lists and maps hold strings, or quantities, whose errors name no type.
    return "string";
  }

  private static String bare(String type) {
    return type.startsWith("*") ? type.substring(1) : type;
  }
}

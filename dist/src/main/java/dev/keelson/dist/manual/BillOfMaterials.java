package dev.keelson.dist.manual;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;

/**
 * Prints the CycloneDX list of the packages' components. Maven's plugin lists the jars. This adds what Maven does not
 * see: the console's libraries, the recompiled picocli, native code inside other components, and the running Java.
 */
public final class BillOfMaterials {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MODULES = "node_modules/";

  private final ArrayNode components;

  private BillOfMaterials(ArrayNode components) {
    this.components = components;
  }

  /** Arguments: Maven's list, the console's package-lock.json, and the directory with third-party.txt. */
  public static void main(String[] args) throws IOException {
    var bill = (ObjectNode) JSON.readTree(Path.of(args[0]).toFile());
    bill.withObject("/metadata/component").put("name", "keelson").remove("description");
    var additions = new BillOfMaterials(bill.withArray("/components"));
    additions.addConsoleLibraries(JSON.readTree(Path.of(args[1]).toFile()));
    additions.addLibrary("maven/info.picocli/picocli", "picocli", CommandLine.VERSION, "Apache-2.0");
    ThirdParty.readAll(Path.of(args[2])).stream().filter(ThirdParty::isNative)
        .forEach(code -> additions.add("library", code.name(), code.license()));
    additions.add("platform", "OpenJDK", "GPL-2.0-only WITH Classpath-exception-2.0")
        .put("version", Runtime.version().toString()).put("publisher", System.getProperty("java.vendor"));
    JSON.writerWithDefaultPrettyPrinter().writeValue(System.out, bill);
  }

  private void addConsoleLibraries(JsonNode lock) {
    for (var entry : lock.required("packages").properties()) {
      var path = entry.getKey();
      var library = entry.getValue();
      if (path.startsWith(MODULES) && !library.path("dev").asBoolean()) {
        var name = path.substring(path.lastIndexOf(MODULES) + MODULES.length());
        addLibrary("npm/" + name.replace("@", "%40"), name, library.required("version").asText(),
            library.required("license").asText());
      }
    }
  }

  private void addLibrary(String coordinates, String name, String version, String license) {
    add("library", name, license).put("version", version).put("purl", "pkg:" + coordinates + "@" + version);
  }

  private ObjectNode add(String type, String name, String license) {
    var component = components.addObject().put("type", type).put("name", name);
    component.putArray("licenses").addObject().put("expression", license);
    return component;
  }
}

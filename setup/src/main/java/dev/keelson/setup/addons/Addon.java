package dev.keelson.setup.addons;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * An optional component. Its manifest is the resource {@code NAME.yaml}, which begins with the add-on's namespace.
 *
 * @param usage printed after the add-on has been enabled
 */
public record Addon(String name, String description, String usage) {
  public static final List<Addon> ALL = List.of(
      new Addon("registry", "Image registry on port 30050 of every node", """
          Push images to NODE-ADDRESS:30050/NAME over plain HTTP, and run them as localhost:30050/NAME.
          The registry has no authentication: anyone who can reach a node can read and replace its images."""));

  /** Distinguishes the objects of an add-on from a user's objects with the same names. */
  static final String LABEL = "keelson.dev/addon";

  public static Addon named(String name) {
    return ALL.stream().filter(addon -> addon.name.equals(name)).findFirst().orElseThrow(() -> new UserError(
        "there is no add-on \"" + name + "\"; the add-ons are: "
            + ALL.stream().map(Addon::name).collect(joining(", "))));
  }

  public String namespace() {
    return "keelson-" + name;
  }

  /** The images that its pods need. */
  public List<String> images() {
    return objects().stream().flatMap(object -> object.body().findValuesAsText("image").stream()).distinct().toList();
  }

  /** In the order in which they are created. */
  List<AddonObject> objects() {
    try (var manifest = requireNonNull(Addon.class.getResourceAsStream(name + ".yaml"), name)) {
      return Stream.of(new String(manifest.readAllBytes(), UTF_8).split("(?m)^---\n", -1)).map(this::parse).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private AddonObject parse(String document) {
    var body = (ObjectNode) Codec.parse(document.getBytes(UTF_8), Format.YAML).root();
    Metadata.of(body).withObjectProperty("labels").put(LABEL, name);
    return AddonObject.of(body);
  }

  boolean owns(ObjectNode object) {
    return object.path("metadata").path("labels").path(LABEL).asText().equals(name);
  }
}

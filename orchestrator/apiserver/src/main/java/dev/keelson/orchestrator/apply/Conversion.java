package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.List;
import java.util.Optional;

/** Converts an object for managers that used another version, where paths may differ. Runs on the request's thread. */
public interface Conversion {
  /** The conversion for kinds whose fields have the same paths in all versions. */
  Conversion NONE = new Conversion() {
    @Override
    public Optional<StructShape> shape(String apiVersion) {
      return Optional.empty();
    }

    @Override
    public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
      return objects;
    }
  };

  /** Returns a version's schema; empty for the writer's own or a removed version, whose paths need no conversion. */
  Optional<StructShape> shape(String apiVersion);

  /**
   * Returns the objects in another version, without changing the arguments. May block.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the conversion fails
   */
  List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion);
}

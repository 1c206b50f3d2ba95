package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.List;
import java.util.Optional;

/** Shows an object to managers that wrote it in another version, where the same field may have another path. */
public interface Conversion {
  /** For kinds whose fields have the same paths in all versions. */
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

  /** Empty if the paths of this version count as the writer's: it is the same version, or no longer exists. */
  Optional<StructShape> shape(String apiVersion);

  /**
   * Does not change the objects. May block.
   *
   * @throws dev.keelson.orchestrator.status.Refusal if the conversion fails
   */
  List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion);
}

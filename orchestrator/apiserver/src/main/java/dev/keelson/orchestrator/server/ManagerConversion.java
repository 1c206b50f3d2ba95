package dev.keelson.orchestrator.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.Conversion;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Optional;

/** Converts a custom resource for its field managers by its CRD's webhook; {@code own} is the writer's apiVersion. */
record ManagerConversion(Converter converter, CrdVersion custom, String own) implements Conversion {
  static Conversion of(Resource resource, Converter converter) {
    return resource.custom().filter(CrdVersion::hasConversionWebhook)
        .<Conversion>map(custom -> new ManagerConversion(converter, custom, resource.version().toString()))
        .orElse(NONE);
  }

  @Override
  public Optional<StructShape> shape(String apiVersion) {
    return custom.version(apiVersion).filter(_ -> !apiVersion.equals(own)).map(Resource::shape);
  }

  @Override
  public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
    return converter.convert(objects.stream().map(ManagerConversion::complete).toList(),
        custom.version(apiVersion).orElseThrow());
  }

  /** Returns a copy that has metadata, which webhooks expect and pruning may have removed. */
  private static ObjectNode complete(ObjectNode object) {
    var copy = object.deepCopy();
    var _ = ApiObject.of(copy).editMetadata();
    return copy;
  }
}

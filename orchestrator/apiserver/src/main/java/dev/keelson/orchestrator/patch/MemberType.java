package dev.keelson.orchestrator.patch;

import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.PatchStrategy;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;

/** The type of an object's member, and how a strategic merge patch treats it. */
record MemberType(Shape shape, PatchStrategy strategy) {
  private static final MemberType ANY = new MemberType(AnyShape.ANY, PatchStrategy.NONE);

  static MemberType of(Shape object, String member) {
    return switch (object) {
      case StructShape struct -> struct.field(member)
          .map(field -> new MemberType(field.shape(), field.patch()))
          .orElseThrow(() -> PatchRefusals.mismatch("unable to find api field in struct " + struct.type()
              + " for the json field \"" + member + "\""));
      case MapShape map -> new MemberType(map.values(), PatchStrategy.NONE);
      case AnyShape _, ListShape _, ScalarShape _ -> ANY;
    };
  }

  Shape items() {
    return shape instanceof ListShape list ? list.items() : AnyShape.ANY;
  }
}

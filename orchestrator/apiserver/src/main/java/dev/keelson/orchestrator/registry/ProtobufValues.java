package dev.keelson.orchestrator.registry;

import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.orchestrator.storage.ValueTransformer;
import java.util.Arrays;
import java.util.Optional;

/** Reads the objects that kube-apiserver has stored as protobuf. Writes stay JSON, which kube-apiserver reads too. */
public final class ProtobufValues implements ValueTransformer {
  private static final byte[] MAGIC = {'k', '8', 's', 0};
  private static final String RANGES = StoredObjects.ROOT + "ranges/";

  private final ResourceKeys resources;
  private final Schema schema = Schema.load();
  private final Codec codec = new Codec(schema);

  public ProtobufValues(ResourceKeys resources) {
    this.resources = resources;
  }

  public static boolean isProtobuf(byte[] value) {
    return value.length > MAGIC.length && Arrays.equals(value, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
  }

  @Override
  public Stored fromStore(Stored stored) {
    return isProtobuf(stored.value())
        ? target(stored.key()).map(target -> json(stored, target)).orElse(stored) : stored;
  }

  private Optional<Target> target(String key) {
    return key.startsWith(RANGES)
        ? schema.type("core/v1", "RangeAllocation").map(shape -> new Target("v1", "RangeAllocation", shape))
        : resources.builtIn(key).map(kept -> new Target(kept.version().toString(), kept.kind(), kept.shape()));
  }

  private Stored json(Stored stored, Target target) {
    try {
      var object = codec.decode(stored.value(), Format.PROTOBUF, target).object();
      return stored.with(JsonText.compact(object, target.shape()), stored.isStale());
    } catch (Refusal unreadable) {
      // Omits the codec's message, which may quote the value.
      throw Refusals.internal("the protobuf value of " + stored.key() + " is not a " + target.kind() + " of "
          + target.apiVersion() + ": write it again with a current kube-apiserver, or delete it with keelson-etcdctl");
    }
  }

  @Override
  public byte[] toStore(String key, byte[] value) {
    return value;
  }
}

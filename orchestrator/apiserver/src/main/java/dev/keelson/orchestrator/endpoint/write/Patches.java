package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.verb.Change;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.KindStrategies;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Converts the body of a PATCH to a change, except for server-side apply. */
public final class Patches {
  private static final Set<String> FAST_PATH_RESOURCES = Set.of("pods", "nodes");
  private static final Set<String> STATUS_PATCH_FIELDS = Set.of("metadata", "status");
  private static final Set<String> PRECONDITIONS = Set.of("uid", "resourceVersion");

  private final Codec codec;
  private final KindStrategies kinds;

  public Patches(Codec codec, KindStrategies kinds) {
    this.codec = codec;
    this.kinds = kinds;
  }

  /** Returns the change that applies the patch to the object in the client's version. */
  public Change of(PatchType type, ApiCall call, ServedVersion served, FieldValidation validation) {
    var document = Codec.parse(call.http().body(), Format.JSON);
    boolean statusOnly = document.problems().isEmpty() && isStatusOnly(type, call, served, document.root());
    return old -> {
      var fastPath = statusOnly ? patchStatus(type, served, document.root(), old.orElseThrow())
          : Optional.<ObjectNode>empty();
      var patched = fastPath.orElseGet(() ->
          type.apply(served.fromStored(old.orElseThrow()), document.root(), served.resource().shape()));
      var object = fastPath.orElseGet(() -> {
        var decoded = decoded(codec, patched, BodyReader.target(served.resource()));
        var repeated = document.problems().stream().map(text -> type == PatchType.JSON ? "json patch " + text : text);
        var problems = Stream.concat(repeated, decoded.problems().stream()).toList();
        FieldProblems.reportProblems(call, new Decoded(decoded.object(), problems), validation, text ->
            Refusals.invalid("", "", "", List.of(FieldError.invalid("patch", decoded.object().toString(), text))));
        return decoded.object();
      });
      WriteRequests.checkNameAndNamespace(call, served, object);
      WriteRequests.checkUid(call, served, object, old.orElseThrow());
      return desired(served, object, patched);
    };
  }

  /** Whether the patch only changes a pod's or node's status. Other kinds may default their status from the spec. */
  private static boolean isStatusOnly(PatchType type, ApiCall call, ServedVersion served, JsonNode patch) {
    return type != PatchType.JSON && call.target().subresource().equals("status") && !served.isConverted()
        && FAST_PATH_RESOURCES.contains(served.resource().qualified()) && patch.path("status").isObject()
        && hasOnly(patch, STATUS_PATCH_FIELDS)
        && (!patch.has("metadata") || hasOnly(patch.path("metadata"), PRECONDITIONS));
  }

  private static boolean hasOnly(JsonNode node, Set<String> names) {
    int found = 0;
    for (var name : names) {
      found += node.has(name) ? 1 : 0;
    }
    return node.isObject() && found == node.size();
  }

  /**
   * Patches and decodes the status without the rest of the object, which a write of the status discards.
   *
   * @return the object without its spec; empty if there is anything to report, because the messages quote the whole
   *     object
   */
  private Optional<ObjectNode> patchStatus(PatchType type, ServedVersion served, JsonNode patch, ObjectNode old) {
    var part = Metadata.shallowCopy(old).retain("kind", "apiVersion", "metadata", "status");
    Metadata.of(part).retain(PRECONDITIONS);
    Decoded decoded;
    try {
      decoded = codec.decode(type.apply(part, patch, served.resource().shape()), BodyReader.target(served.resource()));
    } catch (Refusal _) {
      return Optional.empty();
    }
    var metadata = Trees.shallowCopy(old.path("metadata")).remove(PRECONDITIONS);
    metadata.setAll(Metadata.of(decoded.object()).retain(PRECONDITIONS));
    decoded.object().set("metadata", metadata);
    return decoded.problems().isEmpty() ? Optional.of(decoded.object()) : Optional.empty();
  }

  /** Decodes a patched object. A failure is reported as an invalid patch (422), not as a bad request. */
  public static Decoded decoded(Codec codec, ObjectNode patched, Target target) {
    try {
      return codec.decode(patched, target);
    } catch (Refusal unreadable) {
      throw unreadable.reason() == Reason.BAD_REQUEST
          ? Refusals.invalid("", "", "", List.of(FieldError.invalid("patch", patched.toString(), unreadable.text())))
          : unreadable;
    }
  }

  private Desired desired(ServedVersion served, ObjectNode object, ObjectNode undecoded) {
    var stored = served.toWorking(object);
    kinds.defaults(served.working(), stored);
    return new Desired(stored, false, true, () -> undecoded);
  }
}

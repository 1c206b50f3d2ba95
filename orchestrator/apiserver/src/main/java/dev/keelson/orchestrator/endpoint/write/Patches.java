package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Decoded;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.endpoint.served.Served;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.verb.Change;
import dev.keelson.orchestrator.verb.Change.Desired;
import dev.keelson.orchestrator.verb.Kinds;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.List;

/** Converts the body of a PATCH to a change, except for server-side apply. */
public final class Patches {
  private final Codec codec;
  private final Kinds kinds;

  public Patches(Codec codec, Kinds kinds) {
    this.codec = codec;
    this.kinds = kinds;
  }

  /** A change of the object as the client sees it. */
  public Change of(PatchType type, ApiCall call, Served served, FieldValidation validation) {
    var document = Codec.parse(call.http().body(), Format.JSON);
    return old -> {
      var before = served.fromStored(old.orElseThrow().deepCopy());
      var patched = type.apply(before, document.root(), served.resource().shape());
      var decoded = decoded(patched, served);
      Problems.reportProblems(call, decoded, validation, text -> Refusals.invalid("", "", "",
          List.of(FieldError.invalid("patch", decoded.object().toString(), text))));
      Writer.checkPlace(call, served, decoded.object());
      Writer.checkUid(call, served, decoded.object(), old.orElseThrow());
      return desired(served, decoded.object());
    };
  }

  /** What a patch has made unreadable is the patch's fault, and not that of the request's form. */
  private Decoded decoded(ObjectNode patched, Served served) {
    try {
      return codec.decode(patched, BodyReader.target(served.resource()));
    } catch (Refusal unreadable) {
      throw unreadable.reason() == Reason.BAD_REQUEST
          ? Refusals.invalid("", "", "", List.of(FieldError.invalid("patch", patched.toString(), unreadable.text())))
          : unreadable;
    }
  }

  private Desired desired(Served served, ObjectNode object) {
    var stored = served.toDecided(object);
    kinds.defaults(served.decided(), stored);
    return new Desired(stored, false, true);
  }
}

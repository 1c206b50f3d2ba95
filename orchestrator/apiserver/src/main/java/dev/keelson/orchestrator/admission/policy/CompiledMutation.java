package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.match.AdmissionEnvironments;
import dev.keelson.orchestrator.apply.typed.FieldType;
import dev.keelson.orchestrator.apply.typed.Merge;
import dev.keelson.orchestrator.apply.typed.TypeValidation;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.cel.Patches;
import dev.keelson.orchestrator.patch.JsonPatch;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.admissionregistration.v1.Mutation;
import dev.keelson.orchestrator.types.admissionregistration.v1.PatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One mutation of a policy: an expression whose result is a JSON patch or an apply configuration. */
record CompiledMutation(Expression expression, boolean isJsonPatch) {
  static CompiledMutation of(Mutation mutation) {
    boolean json = mutation.patchType() == PatchType.JSON_PATCH;
    var text = json ? mutation.jsonPatch().expression() : mutation.applyConfiguration().expression();
    return new CompiledMutation(AdmissionEnvironments.mutations().compileStored(text), json);
  }

  /** Returns a changed copy of the object, or throws a {@link BadExpression}. */
  ObjectNode apply(ObjectNode object, Shape shape, Map<String, Object> variables, Budget budget) {
    Object result;
    try {
      result = expression.evaluate(variables, budget);
    } catch (BadExpression failed) {
      throw new BadExpression("expression '" + expression + "' resulted in error: " + failed.text());
    }
    return isJsonPatch ? patch(object, Patches.jsonPatch(result))
        : merge(object, Patches.applyConfiguration(result), shape);
  }

  private static ObjectNode patch(ObjectNode object, ArrayNode operations) {
    try {
      return JsonPatch.applyIfTestsHold(object, operations).orElse(object);
    } catch (Refusal refused) {
      throw new BadExpression("JSON Patch: " + refused.text());
    }
  }

  private static ObjectNode merge(ObjectNode object, ObjectNode configuration, Shape shape) {
    configuration.remove(List.of("apiVersion", "kind"));
    var errors = TypeValidation.errors(configuration, shape);
    if (!errors.isEmpty()) {
      throw new BadExpression("error applying patch: failed to convert patch object to typed object: " + errors);
    }
    var atomics = new ArrayList<String>();
    findAtomics("", configuration, FieldType.of(shape), atomics);
    if (!atomics.isEmpty()) {
      throw new BadExpression("error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or"
          + " structs: " + String.join(", ", atomics));
    }
    return Merge.of(object.deepCopy(), configuration, shape);
  }

  /** Collects the paths of atomic values. A merge would replace them whole, deleting what the client has set. */
  private static void findAtomics(String path, JsonNode value, FieldType type, List<String> found) {
    if (value.isContainerNode() && type.atomic()) {
      found.add(path);
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        findAtomics(path + "[" + i + "]", value.get(i), type.item(), found);
      }
    } else {
      value.propertyStream().filter(member -> type.hasField(member.getKey())).forEach(member ->
          findAtomics(path + "." + member.getKey(), member.getValue(), type.member(member.getKey()), found));
    }
  }
}

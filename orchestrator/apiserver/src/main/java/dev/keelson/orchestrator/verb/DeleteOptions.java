package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * metav1.DeleteOptions.
 *
 * @param uid precondition; empty for any
 * @param resourceVersion precondition; empty for any
 * @param given those that the client has set, for admission
 */
public record DeleteOptions(
    boolean dryRun,
    Optional<Long> graceSeconds,
    Optional<Propagation> propagation,
    Optional<String> uid,
    Optional<String> resourceVersion,
    ObjectNode given) {
  /** What becomes of dependents. */
  public enum Propagation {
    BACKGROUND,
    FOREGROUND,
    ORPHAN
  }

  /**
   * Parses the options.
   *
   * @param body empty if there is none; then the query counts
   */
  public static DeleteOptions of(Optional<? extends JsonNode> body, Query query, Release release) {
    var errors = new ArrayList<FieldError>();
    var given = body.isPresent() && body.get() instanceof ObjectNode members ? members : asBody(query);
    var options = of(given, errors, release);
    if (!errors.isEmpty()) {
      throw Refusals.invalid("meta.k8s.io", "DeleteOptions", "", errors);
    }
    return options;
  }

  /** The same, for an object as it was seen; what the client has seen himself counts for more. */
  public DeleteOptions ifVersion(String seen) {
    return resourceVersion.isPresent() ? this
        : new DeleteOptions(dryRun, graceSeconds, propagation, uid, Optional.of(seen), given);
  }

  private static DeleteOptions of(ObjectNode body, List<FieldError> errors, Release release) {
    var dry = new ArrayList<String>();
    body.path("dryRun").forEach(each -> dry.add(each.asText()));
    var grace = Optional.of(body.path("gracePeriodSeconds")).filter(JsonNode::isNumber).map(JsonNode::asLong);
    var orphan = Optional.of(body.path("orphanDependents")).filter(JsonNode::isBoolean).map(JsonNode::asBoolean);
    var preconditions = body.path("preconditions");
    return new DeleteOptions(WriteOptions.dryRun(dry, errors, release), grace,
        propagation(body.path("propagationPolicy"), orphan, errors),
        precondition(preconditions.path("uid"), release), precondition(preconditions.path("resourceVersion"), release),
        body);
  }

  /** An empty text matches no object. For 1.32 it matches any, as in earlier versions of Keelson. */
  private static Optional<String> precondition(JsonNode given, Release release) {
    return Optional.ofNullable(given.textValue()).filter(text -> !text.isEmpty() || release.atLeast(Release.V1_33));
  }

  private static ObjectNode asBody(Query query) {
    var body = JsonNodeFactory.instance.objectNode();
    query.all("dryRun").forEach(value -> body.withArrayProperty("dryRun").add(value));
    query.number("gracePeriodSeconds").ifPresent(seconds -> body.put("gracePeriodSeconds", seconds));
    if (query.has("orphanDependents")) {
      body.put("orphanDependents", query.flag("orphanDependents"));
    }
    if (!query.text("propagationPolicy").isEmpty()) {
      body.put("propagationPolicy", query.text("propagationPolicy"));
    }
    return body;
  }

  private static Optional<Propagation> propagation(JsonNode given, Optional<Boolean> orphan, List<FieldError> errors) {
    if (!given.isTextual()) {
      return orphan.map(leave -> leave ? Propagation.ORPHAN : Propagation.BACKGROUND);
    }
    var policy = given.textValue();
    if (orphan.isPresent()) {
      errors.add(FieldError.invalid("propagationPolicy", policy,
          "orphanDependents and deletionPropagation cannot be both set"));
    }
    return switch (policy) {
      case "Background" -> Optional.of(Propagation.BACKGROUND);
      case "Foreground" -> Optional.of(Propagation.FOREGROUND);
      case "Orphan" -> Optional.of(Propagation.ORPHAN);
      default -> {
        errors.add(new FieldError("propagationPolicy", "FieldValueNotSupported", "Unsupported value: \"" + policy
            + "\": supported values: \"Foreground\", \"Background\", \"Orphan\", \"nil\""));
        yield Optional.empty();
      }
    };
  }
}

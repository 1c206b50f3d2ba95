package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.meta.v1.DeleteOptions;
import dev.keelson.orchestrator.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The validated options of a deletion.
 *
 * @param uid precondition; empty for any
 * @param resourceVersion precondition; empty for any
 * @param given the options that the client has set, for admission
 */
public record DeleteRequest(
    boolean dryRun,
    Optional<Long> graceSeconds,
    Optional<Propagation> propagation,
    Optional<String> uid,
    Optional<String> resourceVersion,
    ObjectNode given) {
  public enum Propagation {
    BACKGROUND,
    FOREGROUND,
    ORPHAN
  }

  /** Parses the options from the request body or, if there is none, from the query. */
  public static DeleteRequest of(Optional<? extends JsonNode> body, Query query, Release release) {
    var errors = new ArrayList<FieldError>();
    var given = body.map(DeleteOptions::of).filter(View::isPresent).orElseGet(() -> asBody(query));
    var options = of(given, errors, release);
    if (!errors.isEmpty()) {
      throw Refusals.invalid("meta.k8s.io", "DeleteOptions", "", errors);
    }
    return options;
  }

  /** Adds a resourceVersion precondition, unless the client has set its own. */
  public DeleteRequest ifVersion(String seen) {
    return resourceVersion.isPresent() ? this
        : new DeleteRequest(dryRun, graceSeconds, propagation, uid, Optional.of(seen), given);
  }

  public boolean orphanDependentsIsFalse() {
    return !DeleteOptions.of(given).orphanDependents().orElse(true);
  }

  private static DeleteRequest of(DeleteOptions body, List<FieldError> errors, Release release) {
    var grace = body.gracePeriodSeconds();
    var preconditions = body.preconditions();
    return new DeleteRequest(WriteOptions.dryRun(body.dryRun(), errors, release),
        grace.isPresent() ? Optional.of(grace.getAsLong()) : Optional.empty(), propagation(body, errors),
        precondition(preconditions.uid(), release), precondition(preconditions.resourceVersion(), release),
        body.tree());
  }

  /** An empty string matches no object. For 1.32 it matches any, as in earlier versions of Keelson. */
  private static Optional<String> precondition(Optional<String> given, Release release) {
    return given.filter(text -> !text.isEmpty() || release.atLeast(Release.V1_33));
  }

  private static DeleteOptions asBody(Query query) {
    var body = DeleteOptions.empty();
    query.all("dryRun").forEach(value -> body.editDryRun().add(value));
    query.number("gracePeriodSeconds").ifPresent(body::setGracePeriodSeconds);
    if (query.has("orphanDependents")) {
      body.setOrphanDependents(query.flag("orphanDependents"));
    }
    if (!query.text("propagationPolicy").isEmpty()) {
      body.setPropagationPolicy(query.text("propagationPolicy"));
    }
    return body;
  }

  private static Optional<Propagation> propagation(DeleteOptions given, List<FieldError> errors) {
    var orphan = given.orphanDependents();
    if (given.propagationPolicy().isEmpty()) {
      return orphan.map(leave -> leave ? Propagation.ORPHAN : Propagation.BACKGROUND);
    }
    var policy = given.propagationPolicy().get();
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

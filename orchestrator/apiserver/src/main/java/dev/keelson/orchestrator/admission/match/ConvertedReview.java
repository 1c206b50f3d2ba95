package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.admission.VersionConverter;
import dev.keelson.orchestrator.resource.Resource;

/** Converts an admission request to the resource version that a rule names. */
public final class ConvertedReview {
  private ConvertedReview() {}

  /** Returns the review in the given version; the argument itself if it has that version already. */
  public static Review toVersion(Resource target, Review review, VersionConverter converter) {
    var subject = review.subject();
    var own = subject.resource();
    if (target.equals(own)) {
      return review;
    }
    return new Review(review.operation(),
        new Subject(target, subject.requested(), subject.subresource(), subject.namespace(), subject.name()),
        review.user(), review.object().map(object -> converted(object, own, target, converter)),
        review.old().map(object -> converted(object, own, target, converter)), review.dryRun(), review.options(),
        review.warnings());
  }

  /** Returns a copy in another version. An object of another kind, such as a Scale, is returned as it is. */
  public static ObjectNode converted(ObjectNode object, Resource from, Resource to, VersionConverter converter) {
    return from.equals(to) || hasOtherKind(object, from) ? object : converter.convert(object, from, to);
  }

  static boolean hasOtherKind(JsonNode object, Resource resource) {
    return object.hasNonNull("kind") && !object.path("kind").asText().equals(resource.kind());
  }
}

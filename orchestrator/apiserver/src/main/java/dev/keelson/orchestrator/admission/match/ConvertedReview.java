package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Forms;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.resource.Resource;

/** Converts an admission request to the resource version that a rule names. */
public final class ConvertedReview {
  private ConvertedReview() {}

  /** Returns the review in the given version; the argument itself if it has that version already. */
  public static Review as(Resource form, Review review, Forms forms) {
    var subject = review.subject();
    var own = subject.resource();
    if (form.equals(own)) {
      return review;
    }
    return new Review(review.operation(),
        new Subject(form, subject.requested(), subject.subresource(), subject.namespace(), subject.name()),
        review.user(), review.object().map(object -> converted(object, own, form, forms)),
        review.old().map(object -> converted(object, own, form, forms)), review.dryRun(), review.options(),
        review.warnings());
  }

  /** Returns a copy in another version. An object of another kind, such as a Scale, is returned as it is. */
  public static ObjectNode converted(ObjectNode object, Resource from, Resource to, Forms forms) {
    return from.equals(to) || isOfItsOwnKind(object, from) ? object : forms.convert(object, from, to);
  }

  static boolean isOfItsOwnKind(JsonNode object, Resource resource) {
    return object.hasNonNull("kind") && !object.path("kind").asText().equals(resource.kind());
  }
}

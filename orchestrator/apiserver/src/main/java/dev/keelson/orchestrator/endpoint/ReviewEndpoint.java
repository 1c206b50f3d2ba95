package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.request.ResponseFormat;
import dev.keelson.orchestrator.review.Reviews;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.verb.OwnerReferences;
import java.time.InstantSource;

/** Handles POST of a review, such as a TokenReview, which is evaluated but not stored. */
final class ReviewEndpoint implements Endpoint {
  private final BodyReader bodies;
  private final Reviews reviews;
  private final InstantSource clock;

  ReviewEndpoint(BodyReader bodies, Reviews reviews, InstantSource clock) {
    this.bodies = bodies;
    this.reviews = reviews;
    this.clock = clock;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var _ = ResponseFormat.ofWhole(call.http()); // rejects requests that only accept tables
    var options = WriteRequests.options(call, "CreateOptions");
    var review = bodies.read(call, BodyReader.target(served.resource()), options.validation());
    WriteRequests.checkNameAndNamespace(call, served, review);
    ApiObject.of(review).editMetadata().removeUid().removeCreationTimestamp().removeDeletionTimestamp()
        .removeDeletionGracePeriodSeconds().removeSelfLink();
    OwnerReferences.deduplicate(review, false, call::warn);
    var kind = served.resource().kind();
    reviews.evaluate(kind, call.user(), call.target().namespace(), review, call.release());
    if (kind.equals("SelfSubjectReview")) {
      ApiObject.of(review).editMetadata().setCreationTimestamp(clock.instant());
    } else if (!call.release().atLeast(Release.V1_34)) {
      ApiObject.of(review).editMetadata().setNull(ObjectMeta.CREATION_TIMESTAMP_FIELD);
    }
    call.reply(201, review);
  }
}

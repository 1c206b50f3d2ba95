package dev.keelson.orchestrator.review;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authn.TokenAuthenticator;
import dev.keelson.orchestrator.authn.TokenAuthenticator.TokenUser;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.authentication.v1.SelfSubjectReview;
import dev.keelson.orchestrator.types.authentication.v1.SelfSubjectReviewStatus;
import dev.keelson.orchestrator.types.authentication.v1.TokenReview;
import dev.keelson.orchestrator.types.authentication.v1.TokenReviewStatus;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import dev.keelson.orchestrator.types.authorization.v1.SelfSubjectRulesReview;
import dev.keelson.orchestrator.types.authorization.v1.SelfSubjectRulesReviewSpec;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReview;
import dev.keelson.orchestrator.types.authorization.v1.SubjectAccessReviewStatus;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates token, access and rules reviews. Thread-safe. */
public final class Reviews {
  private final Authorizer authorizer;
  private final TokenAuthenticator tokens;
  private final List<String> apiAudiences;

  public Reviews(Authorizer authorizer, TokenAuthenticator tokens, List<String> apiAudiences) {
    this.authorizer = authorizer;
    this.tokens = tokens;
    this.apiAudiences = List.copyOf(apiAudiences);
  }

  /**
   * Evaluates a review, and writes the result into its status.
   *
   * @param kind the review's kind, which is unique across the authentication and authorization groups
   * @param namespace the request's namespace; empty for cluster scope
   * @throws dev.keelson.orchestrator.status.Refusal 400 or 422 if the review is invalid
   */
  public void evaluate(String kind, User caller, String namespace, ObjectNode review, Release release) {
    switch (kind) {
      case "SelfSubjectAccessReview", "SubjectAccessReview", "LocalSubjectAccessReview" -> {
        var access = SubjectAccessReview.of(review); // it has all fields of the other two
        AccessReviewRules.check(kind, namespace, access, release);
        reviewAccess(access, kind.startsWith("Self") ? caller : ReviewSpecs.user(access));
      }
      case "SelfSubjectRulesReview" -> reviewRules(SelfSubjectRulesReview.of(review), caller);
      case "SelfSubjectReview" -> SelfSubjectReview.of(review).setMetadata(ObjectMeta.empty())
          .setStatus(SelfSubjectReviewStatus.empty().setUserInfo(ReviewStatuses.user(caller)));
      case "TokenReview" -> reviewToken(TokenReview.of(review));
      default -> throw Refusals.noSuchResource();
    }
  }

  private void reviewAccess(SubjectAccessReview review, User user) {
    Attributes attributes = ReviewSpecs.attributes(review, user);
    var decision = authorizer.decide(attributes);
    var errors = new ArrayList<String>();
    if (!decision.error().isEmpty()) {
      errors.add(decision.error());
    }
    errors.addAll(ReviewSpecs.ignoredSelectors(review));
    review.setStatus(SubjectAccessReviewStatus.empty().setAllowed(decision.isAllowed()).setReason(decision.reason())
        .setDenied(decision.isDenied()).setEvaluationError(String.join("; ", errors)).omitEmpty());
  }

  private void reviewRules(SelfSubjectRulesReview review, User user) {
    var namespace = review.spec().namespace();
    if (namespace.isEmpty()) {
      throw Refusals.badRequest("no namespace on request");
    }
    review.setMetadata(ObjectMeta.empty()).setSpec(SelfSubjectRulesReviewSpec.empty())
        .setStatus(ReviewStatuses.rules(authorizer.rules(user, namespace)));
  }

  private void reviewToken(TokenReview review) {
    var token = review.spec().token();
    if (token.isEmpty()) {
      throw Refusals.badRequest("token is required for TokenReview in authentication");
    }
    var audiences = List.copyOf(review.spec().audiences());
    // As in Kubernetes, an error or audiences that the client sent come back unless they are replaced.
    var status = review.editStatus().removeAuthenticated().removeUser();
    try {
      var found = tokens.authenticate(token, audiences.isEmpty() ? apiAudiences : audiences);
      evaluate(status, found);
    } catch (BadCredentials bad) {
      status.setUser(UserInfo.empty()).setError(bad.why());
    }
  }

  private static void evaluate(TokenReviewStatus status, Optional<TokenUser> found) {
    if (found.isEmpty()) {
      status.setUser(UserInfo.empty()).setError("invalid bearer token");
      return;
    }
    status.setAuthenticated(true).setUser(ReviewStatuses.user(found.get().user()));
    if (!found.get().audiences().isEmpty()) {
      status.setAudiences(found.get().audiences());
    }
  }
}

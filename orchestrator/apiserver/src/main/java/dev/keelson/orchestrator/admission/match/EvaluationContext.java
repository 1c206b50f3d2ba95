package dev.keelson.orchestrator.admission.match;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.authz.Authorizer;
import dev.keelson.orchestrator.cel.CelAuthorizer;
import dev.keelson.orchestrator.cel.Expression;
import dev.keelson.orchestrator.cel.Values;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.admission.v1.AdmissionRequest;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionKind;
import dev.keelson.orchestrator.types.meta.v1.GroupVersionResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Provides the variables for the CEL expressions of webhooks and policies. */
public final class EvaluationContext {
  private EvaluationContext() {}

  /** Compiles a stored expression. An invalid one fails when it is evaluated, so the failure policy applies. */
  public static Expression compile(String expression) {
    return AdmissionEnvironments.lenient().compileStored(expression);
  }

  /**
   * Returns the variables of a request. The caller sets params, namespaceObject and variables if it has them.
   *
   * @param authorizer evaluates permission checks in expressions
   */
  public static Map<String, Object> of(Review review, Authorizer authorizer) {
    var variables = new HashMap<String, Object>();
    variables.put("object", value(review.object()));
    variables.put("oldObject", value(review.old()));
    variables.put("request", Values.of(request(review).json()));
    var celAuthorizer = new RequestCelAuthorizer(review.user(), authorizer);
    var subject = review.subject();
    variables.put("authorizer", celAuthorizer);
    variables.put("authorizer.requestResource",
        new CelAuthorizer.ResourceCheck(celAuthorizer, subject.resource().group(),
        subject.resource().plural(), subject.subresource(), subject.namespace(), subject.name(), ""));
    variables.put("params", value(Optional.empty()));
    variables.put("namespaceObject", value(Optional.empty()));
    variables.put("variables", Map.of());
    return variables;
  }

  public static Object value(Optional<? extends JsonNode> object) {
    return Values.of(object.isPresent() ? object.get() : MissingNode.getInstance());
  }

  /** Returns the request of an AdmissionReview, without the objects. */
  public static AdmissionRequest request(Review review) {
    var subject = review.subject();
    return AdmissionRequest.empty()
        .setKind(kind(subject.resource(), review)).setResource(resource(subject.resource()))
        .setRequestKind(kind(subject.requested(), review)).setRequestResource(resource(subject.requested()))
        .setSubResource(subject.subresource()).setRequestSubResource(subject.subresource())
        .setName(subject.name()).setNamespace(subject.namespace()).setOperation(review.operation().name())
        .setDryRun(review.dryRun()).setUserInfo(user(review)).setOptions(options(review)).omitEmpty();
  }

  /** The kind of the options follows the operation, so a patch has UpdateOptions or CreateOptions. */
  private static JsonNode options(Review review) {
    var options = review.options().deepCopy().put("apiVersion", "meta.k8s.io/v1");
    return switch (review.operation()) {
      case CREATE -> options.put("kind", "CreateOptions");
      case UPDATE -> options.put("kind", "UpdateOptions");
      case DELETE -> options.put("kind", "DeleteOptions");
      case CONNECT -> options.nullNode();
    };
  }

  private static GroupVersionResource resource(Resource resource) {
    return GroupVersionResource.empty()
        .setGroup(resource.group()).setVersion(resource.version().version()).setResource(resource.plural());
  }

  /** The body of some subresources has another kind than the resource, for example Scale. */
  private static GroupVersionKind kind(Resource resource, Review review) {
    var object = review.object().or(review::old).filter(body -> ConvertedReview.hasOtherKind(body, resource))
        .map(ApiObject::of);
    var version = object.map(own -> GroupVersion.of(own.apiVersion())).orElse(resource.version());
    return GroupVersionKind.empty().setGroup(version.group()).setVersion(version.version())
        .setKind(object.map(ApiObject::kind).orElse(resource.kind()));
  }

  private static UserInfo user(Review review) {
    var user = review.user();
    var info = UserInfo.empty().setUsername(user.name());
    if (!user.uid().isEmpty()) {
      info.setUid(user.uid());
    }
    return info.setGroups(user.groups()).setExtra(user.extra());
  }
}

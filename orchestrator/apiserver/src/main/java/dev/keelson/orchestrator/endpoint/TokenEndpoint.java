package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.LongNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.authn.Limits;
import dev.keelson.orchestrator.authn.TokenIssuer;
import dev.keelson.orchestrator.authn.TokenIssuer.BoundObjectRef;
import dev.keelson.orchestrator.authn.TokenIssuer.TokenSpec;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.endpoint.write.BodyReader;
import dev.keelson.orchestrator.endpoint.write.WriteRequests;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestStatus;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.verb.OwnerReferences;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Issues a service account token: handles POST of a TokenRequest to {@code serviceaccounts/token}. */
final class TokenEndpoint implements Endpoint {
  private static final String GROUP = "authentication.k8s.io";
  private static final long LIFETIME_SECONDS = 3_600;
  private static final long LIFETIME_SECONDS_MAX = 1L << 32;

  /** The kinds that a token can be bound to, with their plurals. */
  private static final Map<String, String> BINDABLE =
      Map.of("Pod", "pods", "Secret", "secrets", "Node", "nodes");

  private final BodyReader bodies;
  private final Target target;
  private final TokenIssuer issuer;
  private final SubresourceAdmission admission;
  private final Lookup lookup;
  private final InstantSource clock;

  TokenEndpoint(
      BodyReader bodies, StructShape shape, TokenIssuer issuer, SubresourceAdmission admission, Lookup lookup,
      InstantSource clock) {
    this.bodies = bodies;
    this.target = new Target("authentication.k8s.io/v1", "TokenRequest", shape);
    this.issuer = issuer;
    this.admission = admission;
    this.lookup = lookup;
    this.clock = clock;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    var options = WriteRequests.options(call, "CreateOptions");
    var request = TokenRequest.of(bodies.read(call, target, options.validation()));
    WriteRequests.checkNamespace(call, served, request.tree());
    OwnerReferences.deduplicate(request.tree(), false, call::warn);
    checkName(request.name(), call.target().name());
    var account = ApiObject.of(served.find(call.target().namespace(), call.target().name()));
    var uid = request.uid();
    if (call.release().has(Feature.TOKEN_REQUEST_SERVICE_ACCOUNT_UID_VALIDATION) && !uid.isEmpty()
        && !uid.equals(account.uid())) {
      throw Refusals.conflict(GROUP, "TokenRequest", account.name(), ("the UID in the token request (%s) does"
          + " not match the UID of the service account (%s)").formatted(uid, account.uid()));
    }
    admission.create(call, served, call.target().name(), request.tree(), options);
    long seconds = request.spec().expirationSeconds().orElse(LIFETIME_SECONDS);
    check(seconds);
    var issued = issuer.issue(new TokenSpec(
        new ServiceAccount(account.namespace(), account.name()), account.uid(),
        List.copyOf(request.spec().audiences()), Duration.ofSeconds(seconds), bounds(request, account)));
    handle(call, request, account, seconds, issued);
  }

  private void handle(ApiCall call, TokenRequest request, ApiObject account, long seconds, TokenIssuer.Issued issued) {
    request.editMetadata().setName(account.name()).setNamespace(account.namespace()).setUid(account.uid())
        .setCreationTimestamp(clock.instant());
    request.editSpec().setExpirationSeconds(seconds)
        .setAudiences(issuer.audiences(List.copyOf(request.spec().audiences())));
    request.setStatus(
        TokenRequestStatus.empty().setToken(issued.token()).setExpirationTimestampText(issued.expiration().toString()));
    call.reply(201, request.json());
  }

  private static void checkName(String given, String account) {
    if (!given.isEmpty() && !given.equals(account)) {
      throw Refusals.invalid(GROUP, "TokenRequest", account, List.of(FieldError.invalid(
          "metadata.name", given, "must match the service account name if specified")));
    }
  }

  private static void check(long seconds) {
    var errors = new ArrayList<FieldError>();
    if (seconds < Limits.TOKEN_LIFETIME_MIN.toSeconds()) {
      errors.add(FieldError.invalid("spec.expirationSeconds", LongNode.valueOf(seconds),
          "may not specify a duration less than 10 minutes"));
    }
    if (seconds > LIFETIME_SECONDS_MAX) {
      errors.add(FieldError.invalid("spec.expirationSeconds", LongNode.valueOf(seconds),
          "may not specify a duration larger than 2^32 seconds"));
    }
    if (!errors.isEmpty()) {
      throw Refusals.invalid(GROUP, "TokenRequest", "", errors);
    }
  }

  private List<BoundObjectRef> bounds(TokenRequest request, ApiObject account) {
    var reference = request.spec().boundObjectRef();
    if (!reference.isPresent()) {
      return List.of();
    }
    var kind = reference.kind();
    var plural = BINDABLE.get(kind);
    var version = reference.apiVersion();
    if (version.indexOf('/') != version.lastIndexOf('/')) {
      version = ""; // Kubernetes ignores a malformed one
    }
    if (plural == null || version.indexOf('/') > 0) {
      throw Refusals.badRequest(
          "cannot bind token to object of type " + (version.contains("/") ? "" : "/") + version + ", Kind=" + kind);
    }
    var name = reference.name();
    var problems = Names.pathSegmentErrors(name);
    if (name.isEmpty() || !problems.isEmpty()) {
      throw Refusals.badRequest(name.isEmpty() ? "Name parameter required."
          : "Name parameter invalid: \"" + name + "\": " + String.join(";", problems));
    }
    var object = lookup.read("", plural, kind.equals("Node") ? "" : account.namespace(), name)
        .map(ApiObject::of).orElseThrow(() -> Refusals.notFound("", plural, name));
    var uid = reference.uid();
    if (!uid.isEmpty() && !uid.equals(object.uid())) {
      throw Refusals.conflict("", plural, name, ("the UID in the bound object reference (%s) does not match the UID in"
          + " record. The object might have been deleted and then recreated").formatted(uid));
    }
    if (kind.equals("Pod") && !Pod.of(object.json()).spec().serviceAccountName().equals(account.name())) {
      throw Refusals.badRequest(("cannot bind token for serviceaccount \"%s\" to pod running with different"
          + " serviceaccount name.").formatted(account.name()));
    }
    return bounds(kind, object);
  }

  /** A pod's token is bound to its node as well. */
  private List<BoundObjectRef> bounds(String kind, ApiObject object) {
    var bounds = new ArrayList<BoundObjectRef>();
    bounds.add(new BoundObjectRef(kind, object.name(), object.uid()));
    var node = kind.equals("Pod") ? Pod.of(object.json()).spec().nodeName() : "";
    if (!node.isEmpty()) {
      bounds.add(new BoundObjectRef("Node", node, lookup.find(Node.TYPE, "", node).map(Node::uid).orElse("")));
    }
    return bounds;
  }
}

package dev.keelson.orchestrator.audit.trail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.audit.policy.AuditPolicy;
import dev.keelson.orchestrator.audit.policy.Recording;
import dev.keelson.orchestrator.audit.policy.Stage;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.request.RequestReader;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.audit.v1.Event;
import dev.keelson.orchestrator.types.audit.v1.ObjectReference;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the facts about one request and builds its Events (audit.k8s.io/v1). Thread-safe, because the thread that
 * times requests out may set the response.
 */
final class EventBuilder {
  private static final int USER_AGENT_MAX = 1024;

  private final HttpCall http;
  private final RequestInfo info;
  private final String id;
  private final InstantSource clock;
  private final Instant received;
  private final Map<String, String> annotations = new TreeMap<>();
  private @Nullable Attributes attributes;
  private Optional<ImpliedAccess> implied = Optional.empty();
  private @Nullable User impersonated;
  private String constraint = "";
  private String name = "";
  private String uid = "";
  private String resourceVersion = "";
  private JsonNode request = MissingNode.getInstance();
  private JsonNode response = MissingNode.getInstance();
  private int code;

  EventBuilder(HttpCall http, String id, InstantSource clock) {
    this.http = http;
    this.info = RequestReader.read(http);
    this.id = id;
    this.clock = clock;
    this.received = clock.instant();
  }

  boolean isLongRunning() {
    return info.isLongRunning();
  }

  /** Returns what the policy says about the request of this user. */
  synchronized Recording identify(User user, AuditPolicy policy) {
    var query = Query.of(http);
    var requested = Attributes.of(user, info, query.text("fieldSelector"));
    attributes = requested;
    implied = ImpliedAccess.of(info.path(), query);
    name = implied.map(ImpliedAccess::name).orElse(requested.name());
    return implied.flatMap(access -> access.recording(policy, user)).orElseGet(() -> policy.recordingFor(requested));
  }

  synchronized void impersonate(User user, String verb) {
    impersonated = user;
    constraint = verb;
  }

  synchronized void annotate(String key, String value) {
    annotations.putIfAbsent(key, value);
  }

  /** Records the request body. It also completes the objectRef, because the URL of a create has no name. */
  synchronized void recordRequest(JsonNode object, boolean keep) {
    var metadata = ApiObject.of(object).metadata();
    name = name.isEmpty() ? metadata.name() : name;
    uid = metadata.uid();
    resourceVersion = metadata.resourceVersion();
    if (keep) {
      request = object.deepCopy();
    }
  }

  synchronized void recordResponse(JsonNode object) {
    if (code == 0) {
      response = object;
    }
  }

  /** Returns false if another response came first. */
  synchronized boolean trySetStatus(int sent) {
    if (code != 0) {
      return false;
    }
    code = sent;
    return true;
  }

  synchronized boolean hasStatus() {
    return code != 0;
  }

  /** Builds an event, with Kubernetes' field order. It shares the recorded objects, so it must not be changed. */
  synchronized Event event(Stage stage, Recording recording) {
    boolean isFirst = stage == Stage.REQUEST_RECEIVED;
    var event = Event.empty().setKind("Event").setApiVersion("audit.k8s.io/v1")
        .setLevel(recording.level().toString()).setAuditID(id).setStage(stage.toString())
        .setRequestURI(http.target()).setVerb(info.verb());
    if (attributes != null) {
      event.setUser(userInfo(attributes.user()));
    }
    if (impersonated != null && !isFirst) {
      event.setImpersonatedUser(userInfo(impersonated));
      if (!constraint.isEmpty()) {
        event.editAuthenticationMetadata().setImpersonationConstraint(constraint);
      }
    }
    event.setSourceIPs(SourceAddresses.of(http));
    var agent = http.header("user-agent").orElse("");
    if (!agent.isEmpty()) {
      event.setUserAgent(agent.length() > USER_AGENT_MAX ? agent.substring(0, USER_AGENT_MAX) + "...TRUNCATED" : agent);
    }
    implied.flatMap(ImpliedAccess::target).or(info::target).map(this::reference).ifPresent(event::setObjectRef);
    if (!isFirst) {
      writeStatus(event.editResponseStatus());
      writeObjects(event, recording);
    }
    event.setRequestReceivedTimestamp(received).setStageTimestamp(isFirst ? received : clock.instant());
    if (!isFirst && !annotations.isEmpty()) {
      event.setAnnotations(annotations);
    }
    return event;
  }

  private static UserInfo userInfo(User user) {
    return UserInfo.empty().setUsername(user.name()).setUid(user.uid()).setGroups(user.groups()).setExtra(user.extra())
        .omitEmpty();
  }

  private ObjectReference reference(RequestInfo.Target target) {
    return ObjectReference.empty().setResource(target.resource()).setNamespace(target.namespace()).setName(name)
        .setUid(uid).setApiGroup(target.version().group()).setApiVersion(target.version().version())
        .setResourceVersion(resourceVersion).setSubresource(target.subresource()).omitEmpty();
  }

  private void writeStatus(Status status) {
    status.editMetadata();
    if (code == 0) {
      status.setStatus("Success").setMessage("Connection closed early").setCode(200);
      return;
    }
    if (isStatus(response)) {
      Stream.of(Status.STATUS_FIELD, Status.MESSAGE_FIELD, Status.REASON_FIELD, Status.DETAILS_FIELD)
          .filter(response::has).forEach(field -> status.tree().set(field, response.get(field)));
    }
    status.setCode(code);
  }

  private static boolean isStatus(JsonNode object) {
    return ApiObject.of(object).kind().equals("Status") && ApiObject.of(object).apiVersion().equals("v1");
  }

  /** Bodies of other paths than resources are never recorded: the response to a joining server contains keys. */
  private void writeObjects(Event event, Recording recording) {
    if (recording.level().includes(AuditLevel.REQUEST) && info.target().isPresent()) {
      event.setRequestObject(recorded(info.verb().equals("patch") ? patch() : request, recording));
    }
    if (recording.level().includes(AuditLevel.REQUEST_RESPONSE) && (info.target().isPresent() || isStatus(response))) {
      event.setResponseObject(recorded(response, recording));
    }
  }

  private static JsonNode recorded(JsonNode object, Recording recording) {
    return recording.omitManagedFields() ? ManagedFields.omit(object) : object;
  }

  /** Parses the patch, unless the request was not authorized or is proxied; the same holds for other bodies. */
  private JsonNode patch() {
    if (isLongRunning() || !"allow".equals(annotations.get(AuditContext.DECISION))) {
      return MissingNode.getInstance();
    }
    try {
      boolean isYaml = http.header("content-type").orElse("").toLowerCase(Locale.ROOT).matches("[^;]*yaml.*");
      return Codec.parse(http.body(), isYaml ? Format.YAML : Format.JSON).root();
    } catch (Refusal malformed) {
      return MissingNode.getInstance(); // the response says what is wrong with it
    }
  }
}

package dev.keelson.orchestrator.audit.trail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.serving.http.HttpCall;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What is known of a request so far, and its form as an Event of audit.k8s.io/v1. Any thread. */
final class EventFacts {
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

  EventFacts(HttpCall http, String id, InstantSource clock) {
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
    var asked = Attributes.of(user, info, query.text("fieldSelector"));
    attributes = asked;
    implied = ImpliedAccess.of(info.path(), query);
    name = implied.map(ImpliedAccess::name).orElse(asked.name());
    return implied.flatMap(access -> access.recording(policy, user)).orElseGet(() -> policy.of(asked));
  }

  synchronized void impersonate(User user, String verb) {
    impersonated = user;
    constraint = verb;
  }

  synchronized void annotate(String key, String value) {
    annotations.putIfAbsent(key, value);
  }

  /** The object completes the reference: the URL of a creation has no name. */
  synchronized void request(JsonNode object, boolean keep) {
    var metadata = object.path("metadata");
    name = name.isEmpty() ? metadata.path("name").asText("") : name;
    uid = metadata.path("uid").asText("");
    resourceVersion = metadata.path("resourceVersion").asText("");
    if (keep) {
      request = object.deepCopy();
    }
  }

  synchronized void response(JsonNode object) {
    if (code == 0) {
      response = object;
    }
  }

  /** Returns false if another response came first. */
  synchronized boolean status(int sent) {
    if (code != 0) {
      return false;
    }
    code = sent;
    return true;
  }

  synchronized boolean hasStatus() {
    return code != 0;
  }

  /** The fields are in the order of Kubernetes. The event shares the objects, so it must not be changed. */
  synchronized ObjectNode event(Stage stage, Recording recording) {
    boolean isFirst = stage == Stage.REQUEST_RECEIVED;
    var event = JsonNodeFactory.instance.objectNode().put("kind", "Event").put("apiVersion", "audit.k8s.io/v1")
        .put("level", recording.level().toString()).put("auditID", id).put("stage", stage.toString())
        .put("requestURI", http.target()).put("verb", info.verb());
    if (attributes != null) {
      write(event.putObject("user"), attributes.user());
    }
    if (impersonated != null && !isFirst) {
      write(event.putObject("impersonatedUser"), impersonated);
      if (!constraint.isEmpty()) {
        event.putObject("authenticationMetadata").put("impersonationConstraint", constraint);
      }
    }
    SourceAddresses.of(http).forEach(event.putArray("sourceIPs")::add);
    var agent = http.header("user-agent").orElse("");
    put(event, "userAgent",
        agent.length() > USER_AGENT_MAX ? agent.substring(0, USER_AGENT_MAX) + "...TRUNCATED" : agent);
    implied.flatMap(ImpliedAccess::target).or(info::target)
        .ifPresent(target -> write(event.putObject("objectRef"), target));
    if (!isFirst) {
      writeStatus(event.putObject("responseStatus"));
      writeObjects(event, recording);
    }
    event.put("requestReceivedTimestamp", Times.micros(received))
        .put("stageTimestamp", Times.micros(isFirst ? received : clock.instant()));
    if (!isFirst && !annotations.isEmpty()) {
      annotations.forEach(event.putObject("annotations")::put);
    }
    return event;
  }

  private static void write(ObjectNode node, User user) {
    put(node, "username", user.name());
    put(node, "uid", user.uid());
    if (!user.groups().isEmpty()) {
      user.groups().forEach(node.putArray("groups")::add);
    }
    user.extra().forEach((key, values) -> values.forEach(node.withObjectProperty("extra").putArray(key)::add));
  }

  private void write(ObjectNode reference, RequestInfo.Target target) {
    put(reference, "resource", target.resource());
    put(reference, "namespace", target.namespace());
    put(reference, "name", name);
    put(reference, "uid", uid);
    put(reference, "apiGroup", target.version().group());
    put(reference, "apiVersion", target.version().version());
    put(reference, "resourceVersion", resourceVersion);
    put(reference, "subresource", target.subresource());
  }

  private void writeStatus(ObjectNode status) {
    status.putObject("metadata");
    if (code == 0) {
      status.put("status", "Success").put("message", "Connection closed early").put("code", 200);
      return;
    }
    if (isStatus(response)) {
      List.of("status", "message", "reason", "details").stream().filter(response::has)
          .forEach(field -> status.set(field, response.get(field)));
    }
    status.put("code", code);
  }

  private static boolean isStatus(JsonNode object) {
    return object.path("kind").asText().equals("Status") && object.path("apiVersion").asText().equals("v1");
  }

  /** Bodies of other paths than resources are never recorded: the response to a joining server contains keys. */
  private void writeObjects(ObjectNode event, Recording recording) {
    if (recording.level().includes(AuditLevel.REQUEST) && info.target().isPresent()) {
      write(event, "requestObject", info.verb().equals("patch") ? patch() : request, recording);
    }
    if (recording.level().includes(AuditLevel.REQUEST_RESPONSE) && (info.target().isPresent() || isStatus(response))) {
      write(event, "responseObject", response, recording);
    }
  }

  private static void write(ObjectNode event, String field, JsonNode object, Recording recording) {
    if (!object.isMissingNode()) {
      event.set(field, recording.omitManagedFields() ? ManagedFields.omit(object) : object);
    }
  }

  /** Like other bodies, it is not parsed for a user who may not send it, nor on its way through a proxy. */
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

  private static void put(ObjectNode node, String field, String text) {
    if (!text.isEmpty()) {
      node.put(field, text);
    }
  }
}

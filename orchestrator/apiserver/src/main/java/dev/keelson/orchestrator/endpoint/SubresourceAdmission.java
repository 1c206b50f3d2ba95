package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.admission.Review.Subject;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.proxy.ProxyTarget;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.verb.WriteOptions;
import dev.keelson.orchestrator.verb.WriteOptions.FieldValidation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs admission for subresources with their own objects (Binding, Eviction, Scale, TokenRequest) and for connections
 * into pods. The resulting writes of the main object skip admission.
 */
final class SubresourceAdmission {
  private static final List<String> FLAGS = List.of("stdin", "stdout", "stderr", "tty");

  private final Admission admission;

  SubresourceAdmission(Admission admission) {
    this.admission = admission;
  }

  /** Admits the POST of a subresource's object, which plugins may change. {@code name} is the main object's. */
  void create(ApiCall call, ServedVersion served, String name, ObjectNode object, WriteOptions options) {
    admit(call, served, name, Operation.CREATE, Optional.of(object), Optional.empty(), options);
  }

  /** Admits the update of a subresource's object; plugins may change the new one. */
  void update(ApiCall call, ServedVersion served, ObjectNode object, ObjectNode old, WriteOptions options) {
    admit(call, served, call.target().name(), Operation.UPDATE, Optional.of(object), Optional.of(old), options);
  }

  /** Wraps an endpoint so that CONNECT admission runs first. */
  Endpoint withConnectAdmission(Endpoint endpoint) {
    return (call, served) -> {
      admit(call, served, call.target().name(), Operation.CONNECT, Optional.of(options(call)), Optional.empty(),
          new WriteOptions(false, "", FieldValidation.IGNORE, JsonNodeFactory.instance.objectNode()));
      endpoint.handle(call, served);
    };
  }

  private void admit(ApiCall call, ServedVersion served, String name, Operation operation, Optional<ObjectNode> object,
      Optional<ObjectNode> old, WriteOptions options) {
    var target = call.target();
    var subject = new Subject(served.working(), served.resource(), target.subresource(), target.namespace(), name);
    var review = new Review(
        operation, subject, call.user(), object, old, options.dryRun(), options.given(), call::warn);
    admission.mutate(review);
    admission.check(review);
  }

  /** Converts the query to an object: PodExecOptions, ServiceProxyOptions and the like. */
  private static ObjectNode options(ApiCall call) {
    var target = call.target();
    var parentKind = target.resource().substring(0, 1).toUpperCase(Locale.ROOT)
        + target.resource().substring(1, target.resource().length() - 1);
    var options = JsonNodeFactory.instance.objectNode();
    switch (target.subresource()) {
      case "exec", "attach" -> {
        options.put("kind", parentKind + (target.subresource().equals("exec") ? "ExecOptions" : "AttachOptions"));
        FLAGS.stream().filter(call.query()::flag).forEach(flag -> options.put(flag, true));
        if (call.query().has("container")) {
          options.put("container", call.query().text("container"));
        }
        copyQueryList(options, "command", call);
      }
      case "portforward" -> {
        options.put("kind", parentKind + "PortForwardOptions");
        copyQueryList(options, "ports", call);
      }
      default -> options.put("kind", parentKind + "ProxyOptions")
          .put("path", ProxyTarget.of(call).replaceFirst("\\?.*", ""));
    }
    return options.put("apiVersion", "v1");
  }

  /** Copies a repeated query parameter into a list: ports as numbers, anything else as strings. */
  private static void copyQueryList(ObjectNode options, String name, ApiCall call) {
    var words = call.http().query().getOrDefault(name, List.of());
    if (!words.isEmpty()) {
      var list = options.putArray(name);
      words.forEach(word -> list.add(name.equals("ports") ? number(word, options) : options.textNode(word)));
    }
  }

  private static JsonNode number(String word, ObjectNode nodes) {
    return word.matches("\\d{1,5}") ? nodes.numberNode(Integer.parseInt(word)) : nodes.textNode(word);
  }
}

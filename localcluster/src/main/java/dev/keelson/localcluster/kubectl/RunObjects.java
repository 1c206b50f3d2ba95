package dev.keelson.localcluster.kubectl;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.localcluster.kubectl.Generator.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The objects that {@code kubectl run} generated. They include the empty fields that it printed, such as {@code
 * resources: {}}, because tutorials edit those lines.
 *
 * @param command the words after the name
 */
record RunObjects(Arguments line, Generator generator, String name, List<String> command) {
  /** The flags that the objects depend on. */
  static final Set<String> FLAGS = Set.of("annotations", "attach", "command", "env", "expose", "generator", "hostport",
      "image", "image-pull-policy", "labels", "leave-stdin-open", "limits", "overrides", "port", "privileged", "record",
      "replicas", "requests", "restart", "rm", "schedule", "serviceaccount", "stdin", "tty");

  private static final int PORT_MAX = 65_535;

  ObjectNode workload() {
    var kind = generator.kind();
    var object = object(generator.apiVersion(), kind.title);
    var spec = object.putObject("spec");
    switch (kind) {
      case DEPLOYMENT -> {
        spec.putObject("selector").set("matchLabels", labels());
        spec.putObject("strategy");
        spec.set("template", template());
      }
      case REPLICATION_CONTROLLER -> {
        spec.set("selector", labels());
        spec.set("template", template());
      }
      case JOB -> spec.set("template", template());
      case CRON_JOB -> spec.put("schedule", line.value("schedule").orElseThrow()).put("concurrencyPolicy", "Allow")
          .putObject("jobTemplate").putObject("spec").set("template", template());
      case POD -> spec.setAll(podSpec());
    }
    if (kind.hasReplicas()) {
      spec.put("replicas", number("replicas", 0, Integer.MAX_VALUE).orElse(1));
    }
    if (line.isOn("record")) {
      object.withObject("/metadata/annotations").put(Translation.CHANGE_CAUSE, changeCause());
    }
    line.value("overrides").ifPresent(text -> merge(object, parse(text)));
    return object;
  }

  ObjectNode service() {
    int port = number("port", 1, PORT_MAX)
        .orElseThrow(() -> new UserError("--expose needs the port of the container: add --port"));
    var service = object("v1", "Service");
    var spec = service.putObject("spec");
    spec.set("selector", labels());
    spec.putArray("ports").addObject().put("port", port).put("protocol", "TCP").put("targetPort", port);
    return service;
  }

  private ObjectNode object(String apiVersion, String kind) {
    var object = JsonNodeFactory.instance.objectNode().put("apiVersion", apiVersion).put("kind", kind);
    var metadata = object.putObject("metadata").putNull("creationTimestamp").put("name", name);
    metadata.set("labels", labels());
    line.value("namespace").ifPresent(namespace -> metadata.put("namespace", namespace));
    if (kind.equals(Kind.POD.title)) {
      annotate(metadata);
    }
    object.putObject("status");
    return object;
  }

  private ObjectNode template() {
    var template = JsonNodeFactory.instance.objectNode();
    var metadata = template.putObject("metadata").putNull("creationTimestamp");
    metadata.set("labels", labels());
    annotate(metadata);
    template.set("spec", podSpec());
    return template;
  }

  private void annotate(ObjectNode metadata) {
    if (line.has("annotations")) {
      metadata.set("annotations", pairs("annotations", line.values("annotations").stream()));
    }
  }

  private ObjectNode podSpec() {
    var spec = JsonNodeFactory.instance.objectNode();
    spec.putArray("containers").add(container());
    line.value("serviceaccount").ifPresent(account -> spec.put("serviceAccountName", account));
    return generator.kind().hasReplicas() ? spec : spec.put("restartPolicy", generator.restartPolicy(line));
  }

  private ObjectNode container() {
    var container = JsonNodeFactory.instance.objectNode().put("name", name)
        .put("image", line.value("image").orElseThrow());
    command.forEach(word -> container.withArrayProperty(line.isOn("command") ? "command" : "args").add(word));
    pairs("env", line.values("env").stream()).forEachEntry(
        (key, value) -> container.withArrayProperty("env").addObject().put("name", key).set("value", value));
    line.value("image-pull-policy").ifPresent(policy -> container.put("imagePullPolicy", policy));
    if (line.value("hostport").isPresent() && line.value("port").isEmpty()) {
      throw new UserError("--hostport needs the port of the container: add --port");
    }
    number("port", 1, PORT_MAX).ifPresent(port -> {
      var entry = container.putArray("ports").addObject().put("containerPort", port);
      number("hostport", 1, PORT_MAX).ifPresent(hostPort -> entry.put("hostPort", hostPort));
    });
    var resources = container.putObject("resources");
    Stream.of("limits", "requests").forEach(flag -> list(flag).ifPresent(amounts -> resources.set(flag, amounts)));
    Stream.of("stdin", "tty").filter(line::isOn).forEach(flag -> container.put(flag, true));
    if (line.isOn("stdin") && generator.kind() == Kind.POD && !line.isOn("leave-stdin-open")) {
      container.put("stdinOnce", true);
    }
    if (line.isOn("privileged")) {
      container.putObject("securityContext").put("privileged", true);
    }
    return container;
  }

  private ObjectNode labels() {
    return list("labels").orElseGet(() -> JsonNodeFactory.instance.objectNode().put("run", name));
  }

  /** In kubectl's format: the operands, then the flags by name, each with a value. */
  private String changeCause() {
    var flags = line.flags().stream().sorted(Comparator.comparing(Arguments.Flag::name))
        .map(flag -> flag.shown() + (flag.value() == null ? "=true" : "")).toList();
    return String.join(" ", Translation.join(List.of("kubectl", "run", name), command, flags));
  }

  private Optional<ObjectNode> list(String flag) {
    return line.value(flag).map(text -> pairs(flag, Stream.of(text.split(",", -1))));
  }

  private static ObjectNode pairs(String flag, Stream<String> pairs) {
    var object = JsonNodeFactory.instance.objectNode();
    pairs.forEach(pair -> {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw new UserError("'" + pair + "' in --" + flag + " is not valid: give KEY=VALUE");
      }
      object.put(pair.substring(0, equals), pair.substring(equals + 1));
    });
    return object;
  }

  private Optional<Integer> number(String flag, int min, int max) {
    return line.value(flag).map(text -> {
      if (!text.matches("\\d{1,10}") || Long.parseLong(text) < min || Long.parseLong(text) > max) {
        throw new UserError("--" + flag + "='" + text + "' is not valid: give a number from " + min + " to " + max);
      }
      return Integer.parseInt(text);
    });
  }

  private static JsonNode parse(String overrides) {
    var remedy = "give a JSON object, such as '{\"spec\": {\"minReadySeconds\": 5}}'";
    try {
      return Optional.of(new ObjectMapper().readTree(overrides)).filter(JsonNode::isObject)
          .orElseThrow(() -> new UserError("--overrides is not an object: " + remedy));
    } catch (JsonProcessingException invalid) {
      throw new UserError("--overrides is not valid JSON: " + remedy, invalid);
    }
  }

  /** A JSON merge patch (RFC 7386). */
  private static void merge(ObjectNode target, JsonNode patch) {
    patch.forEachEntry((key, value) -> {
      if (value.isNull()) {
        target.remove(key);
      } else if (value.isObject()) {
        merge(target.get(key) instanceof ObjectNode inner ? inner : target.putObject(key), value);
      } else {
        target.set(key, value);
      }
    });
  }
}

package dev.keelson.localcluster.kubectl;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.localcluster.kubectl.Generator.Kind;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategy;
import dev.keelson.orchestrator.types.batch.v1.ConcurrencyPolicy;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.EnvVar;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.meta.v1.LabelSelector;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.PartialObjectMetadata;
import dev.keelson.orchestrator.value.IntOrString;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the objects that the old {@code kubectl run} generated. They include the empty fields that it printed, such as
 * {@code resources: {}}, because tutorials edit those lines.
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
    var object = object(generator.apiVersion(), kind.kindName);
    switch (kind) {
      case DEPLOYMENT -> Deployment.of(object).editSpec().setSelector(LabelSelector.empty().setMatchLabels(labels()))
          .setStrategy(DeploymentStrategy.empty()).setTemplate(template()).setReplicas(replicas());
      case REPLICATION_CONTROLLER -> ReplicationController.of(object).editSpec().setSelector(labels())
          .setTemplate(template()).setReplicas(replicas());
      case JOB -> Job.of(object).editSpec().setTemplate(template());
      case CRON_JOB -> CronJob.of(object).editSpec().setSchedule(line.value("schedule").orElseThrow())
          .setConcurrencyPolicy(ConcurrencyPolicy.ALLOW).editJobTemplate().editSpec().setTemplate(template());
      case POD -> Pod.of(object).setSpec(podSpec());
    }
    if (line.isOn("record")) {
      ApiObject.of(object).editMetadata().editAnnotations().put(Translation.CHANGE_CAUSE, changeCause());
    }
    line.value("overrides").ifPresent(text -> merge(object, parse(text)));
    return object;
  }

  private int replicas() {
    return number("replicas", 0, Integer.MAX_VALUE).orElse(1);
  }

  Service service() {
    int port = number("port", 1, PORT_MAX)
        .orElseThrow(() -> new UserError("--expose needs the port of the container: add --port"));
    var service = Service.of(object("v1", "Service"));
    service.editSpec().setSelector(labels()).editPorts()
        .add(ServicePort.empty().setPort(port).setProtocol(Protocol.TCP).setTargetPort(IntOrString.of(port)));
    return service;
  }

  private ObjectNode object(String apiVersion, String kind) {
    var metadata = newMetadata().setName(name).setLabels(labels());
    line.value("namespace").ifPresent(metadata::setNamespace);
    if (kind.equals(Kind.POD.kindName)) {
      annotate(metadata);
    }
    var object = PartialObjectMetadata.empty().setApiVersion(apiVersion).setKind(kind).setMetadata(metadata).tree();
    object.putObject("status");
    return object;
  }

  private static ObjectMeta newMetadata() {
    var metadata = ObjectMeta.empty();
    metadata.setNull(ObjectMeta.CREATION_TIMESTAMP_FIELD);
    return metadata;
  }

  private PodTemplateSpec template() {
    var metadata = newMetadata().setLabels(labels());
    annotate(metadata);
    return PodTemplateSpec.empty().setMetadata(metadata).setSpec(podSpec());
  }

  private void annotate(ObjectMeta metadata) {
    if (line.has("annotations")) {
      metadata.setAnnotations(pairs("annotations", line.values("annotations").stream()));
    }
  }

  private PodSpec podSpec() {
    var spec = PodSpec.empty().setContainers(List.of(container()));
    line.value("serviceaccount").ifPresent(spec::setServiceAccountName);
    return generator.kind().hasReplicas() ? spec : spec.setRestartPolicyText(generator.restartPolicy(line));
  }

  private Container container() {
    var container = Container.empty().setName(name).setImage(line.value("image").orElseThrow());
    command.forEach(word -> (line.isOn("command") ? container.editCommand() : container.editArgs()).add(word));
    pairs("env", line.values("env").stream())
        .forEach((key, value) -> container.editEnv().add(EnvVar.empty().setName(key).setValue(value)));
    line.value("image-pull-policy").ifPresent(container::setImagePullPolicyText);
    if (line.value("hostport").isPresent() && line.value("port").isEmpty()) {
      throw new UserError("--hostport needs the port of the container: add --port");
    }
    number("port", 1, PORT_MAX).ifPresent(port -> {
      var entry = ContainerPort.empty().setContainerPort(port);
      number("hostport", 1, PORT_MAX).ifPresent(entry::setHostPort);
      container.editPorts().add(entry);
    });
    var resources = container.editResources();
    list("limits").ifPresent(amounts -> resources.editLimits().texts().putAll(amounts));
    list("requests").ifPresent(amounts -> resources.editRequests().texts().putAll(amounts));
    if (line.isOn("stdin")) {
      container.setStdin(true);
    }
    if (line.isOn("tty")) {
      container.setTty(true);
    }
    if (line.isOn("stdin") && generator.kind() == Kind.POD && !line.isOn("leave-stdin-open")) {
      container.setStdinOnce(true);
    }
    if (line.isOn("privileged")) {
      container.editSecurityContext().setPrivileged(true);
    }
    return container;
  }

  private Map<String, String> labels() {
    return list("labels").orElseGet(() -> Map.of("run", name));
  }

  /** Formats the command as kubectl records it: the operands, then the sorted flags, each with a value. */
  private String changeCause() {
    var flags = line.flags().stream().sorted(Comparator.comparing(Arguments.Flag::name))
        .map(flag -> flag.redacted() + (flag.value() == null ? "=true" : "")).toList();
    return String.join(" ", Translation.join(List.of("kubectl", "run", name), command, flags));
  }

  private Optional<Map<String, String>> list(String flag) {
    return line.value(flag).map(text -> pairs(flag, Stream.of(text.split(",", -1))));
  }

  private static Map<String, String> pairs(String flag, Stream<String> pairs) {
    var object = new LinkedHashMap<String, String>();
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

  /** Applies a JSON merge patch (RFC 7386). */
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

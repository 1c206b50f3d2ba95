package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The steps of writes to pods that depend on the release. Specs are YAML without the outer braces. */
record PodWrites(Release release) {
  private static final Resource PODS =
      Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).find(GroupVersion.of("v1"), "pods").orElseThrow();

  static PodWrites in(int minor) {
    return new PodWrites(Release.parse("1." + minor));
  }

  /** A pod with defaults; its container is {@code c} unless the spec has its own. */
  ObjectNode pod(String spec) {
    var pod = Yaml.object("{metadata: {name: p, namespace: default, labels: {a: b}}, spec: {" + spec + "}}")
        .put("apiVersion", "v1").put("kind", "Pod");
    var given = pod.withObjectProperty("spec");
    given.putIfAbsent("containers", Yaml.node("[{}]"));
    Containers.all(PodSpec.of(given))
        .forEach(container -> container.setImage("i").tree().putIfAbsent("name", Yaml.node("c")));
    kinds().defaults(PODS, pod);
    return pod;
  }

  ObjectNode created(String spec) {
    var pod = pod(spec);
    kinds().prepareCreate(PODS, pod, Reviews.ADMIN);
    return pod;
  }

  String errors(ObjectNode pod) {
    return lines(kinds().checkCreate(PODS, pod));
  }

  /** Changes the pod as the server would, and returns the errors. */
  String write(String subresource, ObjectNode pod, ObjectNode old) {
    kinds().defaults(PODS, pod);
    kinds().prepareSubresource(PODS, subresource, pod, old, () -> "");
    return lines(kinds().checkUpdate(PODS, subresource, pod, old));
  }

  List<String> warnings(String spec) {
    var warnings = new ArrayList<String>();
    kinds().warn(PODS, created(spec), MissingNode.getInstance(), warnings::add);
    return warnings;
  }

  private BuiltInKinds kinds() {
    return new BuiltInKinds(release);
  }

  private static String lines(List<FieldError> errors) {
    return errors.stream().map(FieldError::text).collect(Collectors.joining(";"));
  }
}

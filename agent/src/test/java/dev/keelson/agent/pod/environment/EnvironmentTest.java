package dev.keelson.agent.pod.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvironmentTest {
  private static final String POD = """
      {'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u1', 'labels': {'app': 'web', 'a': 'b'},
        'annotations': {'k': 'v'}},
       'spec': {'nodeName': 'n1', 'serviceAccountName': 'robot', 'containers': [%s]}}""";

  private final FakeApi api = new FakeApi()
      .with(ResourceTypes.SERVICES, "{'metadata': {'name': 'kubernetes', 'namespace': 'default'},"
          + " 'spec': {'clusterIP': '10.0.0.1', 'ports': [{'name': 'https', 'port': 443, 'protocol': 'TCP'}]}}")
      .with(ResourceTypes.CONFIG_MAPS, "{'metadata': {'name': 'm', 'namespace': 'ns'},"
          + " 'data': {'colour': 'blue', 'size': '3'}}")
      .with(ResourceTypes.SECRETS, "{'metadata': {'name': 's', 'namespace': 'ns'}, 'data': {'word': 'b3Blbg=='}}");

  private final Map<String, String> files = new HashMap<>();

  private Map<String, String> variables(String container) throws ConfigFailure, InterruptedException {
    var pod = FakeApi.json(POD.formatted(container));
    return variables(pod);
  }

  private Map<String, String> variables(ObjectNode pod) throws ConfigFailure, InterruptedException {
    var environment = new Environment(new ReferencedObjects(api), Map.of("cpu", "2", "memory", "1Gi"));
    return environment.of(Pod.of(pod), Container.of(pod.at("/spec/containers/0")),
        new Addresses(List.of("10.1.0.2", "fd01::2"), List.of("192.168.0.1")),
        (volume, path) -> Optional.ofNullable(files.get(volume + "/" + path)).map(text -> text.getBytes(UTF_8)));
  }

  private String value(String source) throws ConfigFailure, InterruptedException {
    return variables("{'name': 'c', 'resources': {'limits': {'cpu': '1500m'}, 'requests': {'memory': '64Mi'}},"
        + " 'env': [{'name': 'X', 'valueFrom': " + source + "}]}").getOrDefault("X", "(none)");
  }

  private String fromFile(String content) throws ConfigFailure, InterruptedException {
    files.put("v/a.env", content);
    return value("{'fileKeyRef': {'volumeName': 'v', 'path': 'a.env', 'key': 'K'}}");
  }

  @Test
  void a_value_from_an_env_file_is_literal() throws ConfigFailure, InterruptedException {
    assertEquals("$(A) \\n #\"é", fromFile("# K='no'\n\nA='1'\n  K='$(A) \\n #\"é' # why\nK='second'"));
    assertEquals("a\n\n#b\r", fromFile("\uFEFFK='a\r\n\r\n#b\r'\r\n"));
    assertEquals("yes", fromFile("A='x\nK=no\n'\nKK='no'\nK='yes'\nbroken"));
    assertEquals("", fromFile("K=''"));
    assertEquals("", fromFile("K= 'a'"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "K=secret | value must be enclosed in single quotes",
      "K=\"secret\" | value must be enclosed in single quotes",
      "K ='secret' | expected NAME='value'",
      "secret | expected NAME='value'",
      "='secret' | expected NAME='value'",
      "K='secret | unclosed single quote",
      "K='secret''b' | unexpected content after closing quote"})
  void an_error_names_the_line_of_an_env_file_and_not_its_content(String line, String cause) {
    assertEquals("couldn't parse env file \"a.env\" of volume \"v\": invalid environment variable format at line 2: "
        + cause, assertThrows(ConfigFailure.class, () -> fromFile("A='1'\n" + line + "\n")).text());
  }

  @Test
  void only_an_optional_env_file_or_key_may_be_missing() throws ConfigFailure, InterruptedException {
    var optional = "{'fileKeyRef': {'volumeName': 'v', 'path': 'a.env', 'key': 'K', 'optional': true}}";
    assertEquals("(none)", value(optional));
    assertEquals("environment variable key \"K\" not found in file \"a.env\" of volume \"v\"",
        assertThrows(ConfigFailure.class, () -> fromFile("A='1'")).text());
    assertEquals("(none)", value(optional));
    assertEquals("couldn't parse env file \"a.env\" of volume \"v\": it is larger than 1 MiB",
        assertThrows(ConfigFailure.class, () -> fromFile("K='1'" + "\n".repeat(1 << 20))).text());
  }

  @Test
  void a_container_without_a_limit_learns_that_of_its_pod() throws ConfigFailure, InterruptedException {
    var pod = FakeApi.json(POD.formatted("{'name': 'c', 'env': [{'name': 'X', 'valueFrom':"
        + " {'resourceFieldRef': {'resource': 'limits.memory', 'divisor': '1Mi'}}}]}"));
    pod.withObject("/spec/resources/limits").put("memory", "200Mi");
    assertEquals("200", variables(pod).get("X"));
    pod.withObject("/spec/containers/0/resources/limits").put("memory", "50Mi");
    assertEquals("50", variables(pod).get("X"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "metadata.name | p",
      "metadata.namespace | ns",
      "metadata.uid | u1",
      "metadata.labels['app'] | web",
      "metadata.annotations['k'] | v",
      "metadata.annotations['none'] | ``",
      "spec.nodeName | n1",
      "spec.serviceAccountName | robot",
      "status.podIP | 10.1.0.2",
      "status.podIPs | 10.1.0.2,fd01::2",
      "status.hostIP | 192.168.0.1"})
  void a_container_learns_fields_of_its_pod(String path, String value) throws ConfigFailure, InterruptedException {
    var pod = FakeApi.json(POD.formatted("{'name': 'c', 'env': [{'name': 'X', 'valueFrom': {'fieldRef': {}}}]}"));
    ((ObjectNode) pod.at("/spec/containers/0/env/0/valueFrom/fieldRef")).put("fieldPath", path);
    assertEquals(value, variables(pod).get("X"));
  }

  @ParameterizedTest
  @CsvSource({
      "limits.cpu, 1, 2",
      "limits.cpu, 1m, 1500",
      "limits.memory, 1Mi, 1024",
      "requests.memory, 1, 67108864",
      "requests.memory, 1Gi, 1",
      "requests.cpu, 1m, 0"})
  void a_container_learns_its_resources_rounded_up(String resource, String divisor, String value)
      throws ConfigFailure, InterruptedException {
    assertEquals(value,
        value("{'resourceFieldRef': {'resource': '" + resource + "', 'divisor': '" + divisor + "'}}"));
  }

  @Test
  void a_resource_of_an_unknown_container_is_an_error() throws ConfigFailure, InterruptedException {
    var source = "{'resourceFieldRef': {'resource': 'limits.cpu', 'containerName': '%s'}}";
    assertEquals("2", value(source.formatted("c")));
    assertEquals("container typo not found",
        assertThrows(ConfigFailure.class, () -> value(source.formatted("typo"))).text());
  }

  @Test
  void a_value_comes_from_a_config_map_or_a_secret() throws ConfigFailure, InterruptedException {
    assertEquals("blue", value("{'configMapKeyRef': {'name': 'm', 'key': 'colour'}}"));
    assertEquals("open", value("{'secretKeyRef': {'name': 's', 'key': 'word'}}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "{'configMapKeyRef': {'name': 'none', 'key': 'k'}} | configmap \"none\" not found",
      "{'secretKeyRef': {'name': 'none', 'key': 'k'}} | secret \"none\" not found",
      "{'configMapKeyRef': {'name': 'm', 'key': 'k'}} | couldn't find key k in ConfigMap ns/m"})
  void what_is_missing_is_named_unless_it_is_optional(String source, String message)
      throws ConfigFailure, InterruptedException {
    assertEquals(message, assertThrows(ConfigFailure.class, () -> value(source)).getMessage());
    assertEquals("(none)", value(source.replace("'key'", "'optional': true, 'key'")));
  }

  @Test
  void what_a_container_says_itself_wins() throws ConfigFailure, InterruptedException {
    var variables = variables("""
        {'name': 'c', 'envFrom': [{'configMapRef': {'name': 'm'}}, {'prefix': 'S_', 'secretRef': {'name': 's'}}],
         'env': [{'name': 'size', 'value': '4'}, {'name': 'KUBERNETES_SERVICE_HOST', 'value': 'me'}]}""");
    assertEquals("blue", variables.get("colour"));
    assertEquals("open", variables.get("S_word"));
    assertEquals("4", variables.get("size"));
    assertEquals("me", variables.get("KUBERNETES_SERVICE_HOST"));
  }

  @Test
  void a_value_may_use_those_before_it() throws ConfigFailure, InterruptedException {
    var variables = variables("""
        {'name': 'c', 'env': [{'name': 'A', 'value': 'a'}, {'name': 'B', 'value': '$(A)$(LATER)$$(A)'},
          {'name': 'LATER', 'value': 'l'}, {'name': 'URL', 'value': 'https://$(KUBERNETES_SERVICE_HOST)/'}]}""");
    assertEquals("a$(LATER)$(A)", variables.get("B"));
    assertEquals("https://10.0.0.1/", variables.get("URL"));
  }

  @Test
  void services_of_the_namespace_are_linked() throws ConfigFailure, InterruptedException {
    api.with(ResourceTypes.SERVICES, "{'metadata': {'name': 'redis-master', 'namespace': 'ns'},"
        + " 'spec': {'clusterIP': '10.0.0.11', 'ports': [{'port': 6379, 'protocol': 'TCP'}]}}");
    api.with(ResourceTypes.SERVICES, "{'metadata': {'name': 'headless', 'namespace': 'ns'},"
        + " 'spec': {'clusterIP': 'None', 'ports': [{'port': 1}]}}");
    api.with(ResourceTypes.SERVICES, "{'metadata': {'name': 'other', 'namespace': 'elsewhere'},"
        + " 'spec': {'clusterIP': '10.0.0.12', 'ports': [{'port': 1}]}}");
    var variables = variables("{'name': 'c'}");
    assertEquals(Map.of(
        "REDIS_MASTER_SERVICE_HOST", "10.0.0.11",
        "REDIS_MASTER_SERVICE_PORT", "6379",
        "REDIS_MASTER_PORT", "tcp://10.0.0.11:6379",
        "REDIS_MASTER_PORT_6379_TCP", "tcp://10.0.0.11:6379",
        "REDIS_MASTER_PORT_6379_TCP_PROTO", "tcp",
        "REDIS_MASTER_PORT_6379_TCP_PORT", "6379",
        "REDIS_MASTER_PORT_6379_TCP_ADDR", "10.0.0.11"), only(variables, "REDIS"));
    assertEquals("443", variables.get("KUBERNETES_SERVICE_PORT_HTTPS"));
    assertTrue(only(variables, "OTHER").isEmpty() && only(variables, "HEADLESS").isEmpty(), variables::toString);
    var pod = FakeApi.json(POD.formatted("{'name': 'c'}"));
    pod.withObjectProperty("spec").put("enableServiceLinks", false);
    assertFalse(variables(pod).containsKey("REDIS_MASTER_PORT"));
    assertTrue(variables(pod).containsKey("KUBERNETES_PORT"));
  }

  private static Map<String, String> only(Map<String, String> variables, String prefix) {
    var some = new TreeMap<>(variables);
    some.keySet().removeIf(name -> !name.startsWith(prefix));
    return some;
  }

  @Test
  void a_server_that_does_not_know_of_the_pod_yet_is_asked_again() throws ConfigFailure, InterruptedException {
    api.refusals.addAll(List.of(Reason.FORBIDDEN, Reason.FORBIDDEN));
    assertEquals("blue", value("{'configMapKeyRef': {'name': 'm', 'key': 'colour'}}"));
  }

  @Test
  void while_the_api_is_away_what_was_known_has_to_do() throws InterruptedException {
    var objects = new ReferencedObjects(api);
    assertTrue(objects.configMap("ns", "m").isPresent());
    api.refusals.add(Reason.SERVICE_UNAVAILABLE);
    assertTrue(objects.configMap("ns", "m").isPresent());
    api.away(true);
    assertTrue(objects.configMap("ns", "m").isPresent());
    assertThrows(RuntimeException.class, () -> objects.secret("ns", "s"));
  }

  @Test
  void commands_get_their_values() throws ConfigFailure {
    var texts = Container.of(FakeApi.json("{'args': ['$(A)', 'x$', '$(', '$(NONE)', '$$(A)', '$$$(A)']}")).args();
    assertEquals(List.of("1", "x$", "$(", "$(NONE)", "$(A)", "$1"), Environment.expand(texts, Map.of("A", "1")));
  }

  @Test
  void variables_that_double_each_other_are_refused_before_they_fill_the_heap() {
    var doubling = IntStream.range(0, 40)
        .mapToObj(i -> "{'name': 'V%d', 'value': '$(V%d)$(V%2$d)'}".formatted(i + 1, i)).toList();
    var refused = assertThrows(ConfigFailure.class, () -> variables("{'name': 'c', 'env': " + doubling + "}"));
    assertTrue(refused.text().contains("more than 6 MiB"), refused.text());
  }

  @Test
  void a_command_and_imports_that_repeat_a_large_value_are_refused() {
    var large = "x".repeat(1 << 20);
    var command = Container.of(FakeApi.json("{'args': " + Collections.nCopies(5_000, "'$(A)'") + "}")).args();
    assertThrows(ConfigFailure.class, () -> Environment.expand(command, Map.of("A", large)));
    api.with(ResourceTypes.CONFIG_MAPS,
        "{'metadata': {'name': 'l', 'namespace': 'ns'}, 'data': {'a': '" + large + "'}}");
    var imports = IntStream.range(0, 5_000).mapToObj("{'prefix': 'P%d', 'configMapRef': {'name': 'l'}}"::formatted);
    assertThrows(ConfigFailure.class, () -> variables("{'name': 'c', 'envFrom': " + imports.toList() + "}"));
  }

  @Test
  void large_objects_are_forgotten_before_small_ones() {
    var known = new ObjectCache();
    var references = IntStream.range(0, 100)
        .mapToObj(i -> new Reference(ConfigMap.TYPE, new ObjectKey("ns", "m" + i))).toList();
    known.pin("pod", Set.copyOf(references));
    known.put(references.getFirst(), List.of(FakeApi.json("{'data': {'a': 'small'}}")));
    var large = FakeApi.json("{'data': {'a': '" + "x".repeat(1 << 20) + "'}}");
    references.stream().skip(1).forEach(reference -> known.put(reference, List.of(large)));
    assertTrue(known.get(references.getFirst()).isPresent());
    assertEquals(32, references.stream().filter(reference -> known.get(reference).isPresent()).count());
  }

  @Test
  void a_file_or_object_is_read_once_for_all_its_variables() throws ConfigFailure, InterruptedException {
    var pod = FakeApi.json(POD.formatted("""
        {'name': 'c', 'env': [{'name': 'A', 'valueFrom': {'configMapKeyRef': {'name': 'm', 'key': 'colour'}}},
          {'name': 'B', 'valueFrom': {'fileKeyRef': {'volumeName': 'v', 'path': 'f', 'key': 'L'}}},
          {'name': 'C', 'valueFrom': {'fileKeyRef': {'volumeName': 'v', 'path': 'f', 'key': 'K'}}},
          {'name': 'D', 'valueFrom': {'configMapKeyRef': {'name': 'm', 'key': 'size'}}},
          {'name': 'ALL', 'value': '$(A) $(B) $(C) $(D)'}]}"""));
    files.put("f", "K='1'\nK='again'\nL='2'");
    EnvFile.Reader deleting = (_, path) -> {
      api.without(ResourceTypes.CONFIG_MAPS, "ns", "m");
      return Optional.ofNullable(files.remove(path)).map(text -> text.getBytes(UTF_8));
    };
    assertEquals("blue 2 1 3", new Environment(new ReferencedObjects(api), Map.of())
        .of(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Addresses.UNKNOWN, deleting).get("ALL"));
  }

  @Test
  void the_env_files_of_a_container_have_a_total_limit() {
    var large = "K='v'\n" + "#".repeat(1_000_000);
    IntStream.range(0, 17).forEach(i -> files.put("v/" + i, large));
    var env = IntStream.range(0, 17).mapToObj(
        i -> "{'name': 'V', 'valueFrom': {'fileKeyRef': {'volumeName': 'v', 'key': 'K', 'path': '" + i + "'}}}")
        .toList();
    var refused = assertThrows(ConfigFailure.class, () -> variables("{'name': 'c', 'env': " + env + "}"));
    assertTrue(refused.text().contains("more than 16 MiB in total"), refused.text());
  }
}

package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each kind of user tries everything, in a namespace where he has his role and in another one. {@code rights.txt} has
 * who is authorized; what he asks about is not there, so nothing changes.
 */
final class RightsTest {
  private static final ResourceType ROLE_BINDINGS =
      new ResourceType("rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding");

  /** By the letter that stands for him. */
  private static final Map<String, String> USERS = new LinkedHashMap<>();

  static {
    USERS.put("-", "");
    USERS.put("u", "ursula");
    USERS.put("v", "victor");
    USERS.put("e", "emma");
    USERS.put("a", "anna");
    USERS.put("n", "system:node:north system:nodes");
    USERS.put("c", "system:serviceaccount:kube-system:replicaset-controller system:serviceaccounts"
        + " system:serviceaccounts:kube-system");
  }

  @TempDir
  private Path directory;

  private static void furnish(LiveApi api) {
    for (var namespace : List.of("own", "foreign")) {
      api.admin().create(ResourceTypes.NAMESPACES, "", Yaml.object("{metadata: {name: " + namespace + "}}"));
    }
    Map.of("victor", "view", "emma", "edit", "anna", "admin").forEach((user, role) -> {
      var binding = JsonNodeFactory.instance.objectNode();
      binding.putObject("metadata").put("name", role);
      binding.putObject("roleRef").put("apiGroup", "rbac.authorization.k8s.io").put("kind", "ClusterRole")
          .put("name", role);
      binding.putArray("subjects").addObject().put("apiGroup", "rbac.authorization.k8s.io").put("kind", "User")
          .put("name", user);
      api.admin().create(ROLE_BINDINGS, "own", binding);
    });
  }

  /** The lines of the file, once for each of their verbs: the verb, the resource, who is authorized. */
  private static List<List<String>> expected() throws IOException {
    try (var in = Objects.requireNonNull(RightsTest.class.getResourceAsStream("rights.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split("\\s+", 3))
          .flatMap(words -> Stream.of(words[1].split(",")).map(verb -> List.of(verb, words[0], spaced(words[2]))))
          .toList();
    }
  }

  private static String spaced(String columns) {
    return columns.replaceAll("\\s+", " ");
  }

  /** Who is authorized now. */
  private static String tried(Callers callers, String verb, String resource) throws IOException, InterruptedException {
    var asked = resource.startsWith("*") || resource.startsWith("/") ? List.of("") : List.of("own", "foreign");
    var past = new ArrayList<String>();
    for (var namespace : asked) {
      var letters = new StringBuilder();
      for (var user : USERS.entrySet()) {
        var desired = Desired.of(verb, resource, namespace);
        int status = callers.status(user.getValue(), desired.method(), desired.target(), desired.body());
        letters.append(status == 401 || status == 403 ? "" : user.getKey());
      }
      past.add(letters.isEmpty() ? "nobody" : letters.toString());
    }
    return String.join(" ", past);
  }

  @Test
  void everybody_may_what_kubernetes_own_roles_say() throws Exception {
    try (var api = LiveApi.start(directory)) {
      furnish(api);
      var wrong = new ArrayList<String>();
      try (var callers = new Callers(api)) {
        for (var line : expected()) {
          var past = tried(callers, line.get(0), line.get(1));
          if (!past.equals(line.get(2))) {
            wrong.add(line + ", but it is " + past);
          }
        }
      }
      assertEquals("", String.join("\n", wrong));
    }
  }

  @Test
  void the_table_has_every_resource_and_subresource() throws IOException {
    var listed = expected().stream().map(line -> line.get(1).replaceFirst("^\\*?:?", "")).collect(Collectors.toSet());
    var served = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).all().flatMap(resource -> {
      var name = (resource.group().isEmpty() ? "" : resource.group() + ":") + resource.plural();
      return Stream.concat(Stream.of(name), resource.subresources().stream().map(part -> name + "/" + part));
    });
    assertEquals(List.of(), served.filter(name -> !listed.contains(name)).toList());
  }

  /** All resources and subresources, in all versions, whichever way they are asked for. */
  @Test
  void who_has_no_role_is_authorized_for_nothing() throws Exception {
    var past = new ArrayList<String>();
    try (var api = LiveApi.start(directory); var callers = new Callers(api)) {
      for (var resource : Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).all().toList()) {
        for (var request : Desired.all(resource)) {
          for (var user : List.of("", "ursula")) {
            int status = callers.status(user, request.method(), request.target(), request.body());
            if (status != 403) {
              past.add(user + " " + request.method() + " " + request.target().replace(Desired.NAME, ""));
            }
          }
        }
      }
    }
    assertEquals(List.of(
        "ursula POST /apis/authentication.k8s.io/v1/selfsubjectreviews",
        "ursula POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
        "ursula POST /apis/authorization.k8s.io/v1/selfsubjectrulesreviews"),
        past.stream().distinct().sorted().toList());
  }

  /** A request for something that is not there. */
  private record Desired(String method, String target, String body) {
    private static final String NAME = "/nothing";

    static Desired of(String verb, String resource, String namespace) {
      if (resource.startsWith("/")) {
        return new Desired("GET", resource, "");
      }
      int slash = resource.indexOf('/', resource.indexOf(':') + 1);
      var collection = path(slash < 0 ? resource : resource.substring(0, slash), namespace);
      var one = collection + NAME + (slash < 0 ? "" : resource.substring(slash));
      return switch (verb) {
        case "get" -> new Desired("GET", one, "");
        case "list" -> new Desired("GET", collection, "");
        case "watch" -> new Desired("GET", collection + "?watch=true&timeoutSeconds=1", "");
        case "create" -> new Desired("POST", slash < 0 ? collection : one, "{}");
        case "update" -> new Desired("PUT", one, "{}");
        case "patch" -> new Desired("PATCH", one, "{}");
        case "delete" -> new Desired("DELETE", one, "");
        case "deletecollection" -> new Desired("DELETE", collection + "?dryRun=All", "");
        default -> throw new IllegalArgumentException(verb);
      };
    }

    /** Everything that a resource could be asked for, and more. */
    static List<Desired> all(Resource resource) {
      var version = (resource.group().isEmpty() ? "/api/" : "/apis/") + resource.version();
      var collection = version + (resource.namespaced() ? "/namespaces/default/" : "/") + resource.plural();
      var all = new ArrayList<>(List.of(
          new Desired("GET", version + "/" + resource.plural(), ""),
          new Desired("GET", version + "/watch/" + resource.plural() + "?timeoutSeconds=1", ""),
          new Desired("GET", collection + "?watch=true&timeoutSeconds=1", ""),
          new Desired("POST", collection, "{}"),
          new Desired("DELETE", collection, "")));
      var ones = new ArrayList<>(List.of(collection + NAME));
      resource.subresources().forEach(part -> ones.add(collection + NAME + "/" + part));
      for (var one : ones) {
        List.of("GET", "POST", "PUT", "PATCH", "DELETE").forEach(method ->
            all.add(new Desired(method, one, method.startsWith("P") ? "{}" : "")));
      }
      return all;
    }

    /** {@code apps:deployments}, {@code pods}, {@code *:nodes} for what is in no namespace. */
    private static String path(String resource, String namespace) {
      var parts = resource.split(":", -1);
      var plural = parts[parts.length - 1];
      boolean cluster = parts[0].startsWith("*");
      var group = parts.length == 1 ? "" : parts[0].replace("*", "");
      var version = List.of("extensions", "metrics.k8s.io").contains(group) ? "/v1beta1" : "/v1";
      return (group.isEmpty() ? "/api" : "/apis/" + group) + version
          + (cluster ? "" : "/namespaces/" + namespace) + "/" + plural;
    }
  }
}

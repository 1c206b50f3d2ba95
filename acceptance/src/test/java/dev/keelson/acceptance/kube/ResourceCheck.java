package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One resource, tried out.
 *
 * @param verbs as discovery lists them
 */
record ResourceCheck(RequestLoad asker, String collection, ObjectNode sample, JsonNode verbs) {
  private static final String JSON = "application/json";
  private static final String MERGE = "application/merge-patch+json";
  private static final int CONFLICT = 409;
  private static final int TRIES_MAX = 10;

  /** Streams and what needs a node: shown elsewhere. */
  private static final List<String> ELSEWHERE = List.of("attach", "exec", "log", "portforward", "proxy");

  private static final List<String> VERBS =
      List.of("create", "get", "list", "watch", "update", "patch", "delete", "deletecollection");

  /** These refer to a pod, node or component that does not exist. */
  private static final List<String> NOT_FOUND =
      List.of("create Binding", "get ComponentStatus", "get NodeMetrics", "get PodMetrics");

  /** Asserts the status of each request, and returns the kind as the manual lists it. */
  String run(List<String> subresources) throws IOException, InterruptedException {
    var kind = sample.path("kind").asText();
    var tried = subresources.stream().filter(name -> !ELSEWHERE.contains(name)).toList();
    for (var verb : VERBS) {
      if (verb.equals("delete")) {
        checkSubresources(tried);
        create();
      }
      if (has(verb)) {
        int success = verb.equals("create") ? 201 : 200;
        assertEquals(NOT_FOUND.contains(verb + " " + kind) ? 404 : success, code(verb), verb + " " + collection);
      }
    }
    var notes = new ArrayList<String>();
    tried.forEach(name -> notes.add("`" + name + "`"));
    var missing = VERBS.stream().filter(verb -> !has(verb)).toList();
    if (missing.size() == 1) {
      notes.add("no " + missing.getFirst());
    } else if (!missing.isEmpty()) {
      notes.add("only " + String.join(" and ", VERBS.stream().filter(this::has).toList()));
    }
    return notes.isEmpty() ? kind : kind + " (" + String.join(", ", notes) + ")";
  }

  private boolean has(String verb) {
    for (var each : verbs) {
      if (each.asText().equals(verb)) {
        return true;
      }
    }
    return false;
  }

  /** Some kinds do not leave the choice of a name to their users. */
  private String name() {
    return sample.path("metadata").path("name").asText();
  }

  private String one() {
    return collection + "/" + name();
  }

  private int create() throws IOException, InterruptedException {
    return asker.ask("POST", collection, JSON, sample.toString()).statusCode();
  }

  private int code(String verb) throws IOException, InterruptedException {
    return switch (verb) {
      case "create" -> create();
      case "list" -> ask("GET", collection);
      case "watch" -> asker.statusOfStream(collection + "?watch=true&resourceVersion=0");
      case "update" -> putBack(one(), one());
      case "patch" -> asker.ask("PATCH", one(), MERGE, "{\"metadata\":{\"labels\":{\"x\":\"y\"}}}").statusCode();
      case "delete" -> ask("DELETE", one());
      case "deletecollection" -> ask("DELETE", collection + "?fieldSelector=metadata.name=" + name());
      default -> ask("GET", one());
    };
  }

  private int ask(String method, String path) throws IOException, InterruptedException {
    return asker.ask(method, path, "", "").statusCode();
  }

  /** The server writes the status of some kinds itself, so this reads again after a conflict, as clients do. */
  private int putBack(String from, String to) throws IOException, InterruptedException {
    int status = CONFLICT;
    for (int tried = 0; tried < TRIES_MAX && status == CONFLICT; tried++) {
      status = asker.ask("PUT", to, JSON, asker.ask("GET", from, "", "").body()).statusCode();
    }
    return status;
  }

  private void checkSubresources(List<String> names) throws IOException, InterruptedException {
    for (var name : names) {
      var expected = switch (name) {
        case "binding", "eviction", "token" -> "201";
        case "finalize" -> "200";
        default -> "200/200/200";
      };
      var path = one() + "/" + name;
      assertEquals(expected, subresource(path, name), path);
    }
  }

  private String subresource(String path, String name) throws IOException, InterruptedException {
    return switch (name) {
      case "binding" -> post(path, "{\"apiVersion\":\"v1\",\"kind\":\"Binding\",\"metadata\":{\"name\":\"sample\"},"
          + "\"target\":{\"kind\":\"Node\",\"name\":\"n\"}}");
      case "eviction" -> post(path + "?dryRun=All", "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\","
          + "\"metadata\":{\"name\":\"sample\"}}");
      case "token" -> post(path, "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"TokenRequest\",\"spec\":{}}");
      case "finalize" -> String.valueOf(putBack(one(), path));
      default -> ask("GET", path) + "/" + putBack(path, path) + "/"
          + asker.ask("PATCH", path, MERGE, "{\"metadata\":{\"labels\":{\"x\":\"z\"}}}").statusCode();
    };
  }

  private String post(String path, String body) throws IOException, InterruptedException {
    return String.valueOf(asker.ask("POST", path, JSON, body).statusCode());
  }
}

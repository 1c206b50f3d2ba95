package dev.keelson.acceptance.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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

  /** The cells of a line of the table. */
  String line(List<String> order, List<String> subresources) throws IOException, InterruptedException {
    var cells = new LinkedHashMap<String, String>();
    for (var verb : order) {
      if (verb.equals("delete")) {
        cells.put("subresources", subresources(subresources));
        create();
      }
      cells.put(verb, has(verb) ? String.valueOf(code(verb)) : "-");
    }
    var last = cells.remove("subresources");
    return String.join(" | ", cells.values()) + " | " + last;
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

  private String subresources(List<String> names) throws IOException, InterruptedException {
    var texts = new ArrayList<String>();
    for (var name : names) {
      if (!ELSEWHERE.contains(name)) {
        texts.add(name + " " + subresource(one() + "/" + name, name));
      }
    }
    return String.join(", ", texts);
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

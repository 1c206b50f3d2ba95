package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.kube.TlsClient;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Sends episodes to one server. */
final class Player implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final String url;
  private final HttpClient client;
  private final Set<String> namespaces = new HashSet<>();

  Player(String url, Path authority) throws IOException, GeneralSecurityException {
    this.url = url;
    this.client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY)
        .sslContext(TlsClient.trusting(authority)).build();
  }

  /** Returns the masked answers, and removes the episode's object. */
  List<Answer> play(Episode episode) {
    prepare(episode.subject().namespace());
    var answers = new ArrayList<Answer>();
    var version = "";
    for (var request : episode.requests()) {
      var body = request.body();
      if (request.method().equals("PUT")) {
        var current = get(request.path());
        body = Json.merged(current.isSuccess() ? current.body() : Json.object(), body);
      }
      var target = request.path() + "?" + request.query();
      var answer = send(request.method(), target, request.contentType(), body.toString().replace(Request.REPEATED, ""));
      answers.add(Masks.apply(Masks.version(answer, version), request));
      if (answer.isSuccess() && !request.isDryRun()) {
        awaitRevision(request.body());
        var stored = answer.code() == 201 ? settled(episode, answer) : answer;
        version = stored.body().at("/metadata/resourceVersion").asText();
      }
    }
    if (episode.subject().isStored()) {
      remove(episode.path());
    }
    return answers;
  }

  /** Creates all CRDs at once, because Kubernetes delays each creation in a CRD's first five seconds. */
  void define(List<Episode> episodes) {
    var definitions = episodes.stream().map(episode -> episode.subject().definition()).filter(JsonNode::isObject)
        .distinct().toList();
    definitions.forEach(each -> create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", each));
    for (var definition : definitions) {
      var path = "/apis/" + definition.at("/spec/group").asText() + "/v1/"
          + definition.at("/spec/names/plural").asText();
      Await.until(path + " is served", LIMIT, () -> get(path).toString(), () -> get(path).isSuccess());
    }
  }

  private void prepare(String namespace) {
    if (namespaces.add(namespace)) {
      create("/api/v1/namespaces", namespace);
      create("/api/v1/namespaces/" + namespace + "/serviceaccounts", "default");
    }
  }

  private void create(String collection, String name) {
    create(collection, Json.object().<JsonNode>set("metadata", Json.object().put("name", name)));
  }

  private void create(String collection, JsonNode object) {
    var answer = send("POST", collection, Request.JSON, object.toString());
    if (!answer.isSuccess() && answer.code() != 409) {
      throw new AssertionError("cannot create " + object + " in " + url + collection + ": " + answer);
    }
  }

  private void awaitRevision(JsonNode definition) {
    var mark = Revision.mark(definition);
    if (mark.isEmpty()) {
      return;
    }
    for (var witness : Revision.witnesses(definition)) {
      Supplier<String> text = () -> send("GET", witness.path(), witness.accept(), "").body().toString();
      Await.until(witness + " shows " + mark, LIMIT, text, () -> text.get().contains(mark));
    }
  }

  private Answer settled(Episode episode, Answer created) {
    var condition = episode.subject().awaitedCondition();
    if (condition.isEmpty()) {
      return created;
    }
    Await.until(episode.path() + " has the condition " + condition, LIMIT, () -> get(episode.path()).toString(),
        () -> get(episode.path()).body().at("/status/conditions").toString().contains(condition));
    return get(episode.path());
  }

  private void remove(String path) {
    if (get(path).isSuccess()) {
      send("DELETE", path + "?gracePeriodSeconds=0&propagationPolicy=Background", Request.JSON, "");
      // The server removes this finalizer itself, after the CRD's objects.
      if (!path.contains("/customresourcedefinitions/")) {
        send("PATCH", path, Request.MERGE_PATCH, "{\"metadata\": {\"finalizers\": null}}");
      }
    }
  }

  Answer get(String path) {
    return send("GET", path, Request.JSON, "");
  }

  private Answer send(String method, String target, String contentType, String body) {
    var accept = method.equals("GET") || contentType.equals(Request.YAML) ? contentType : Request.JSON;
    var request = HttpRequest.newBuilder(URI.create(url + target)).timeout(LIMIT)
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .headers("Authorization", "Bearer master", "Content-Type", contentType, "Accept", accept).build();
    try {
      var response = client.send(request, HttpResponse.BodyHandlers.ofString());
      var text = response.body();
      if (response.headers().allValues("Content-Type").contains(Request.YAML)) {
        return new Answer(response.statusCode(), response.headers().allValues("Warning"),
            ((ObjectNode) Json.parseYaml(text)).put("encoding", "YAML"));
      }
      return new Answer(response.statusCode(), response.headers().allValues("Warning"),
          text.startsWith("{") ? Json.parse(text) : TextNode.valueOf(text));
    } catch (IOException failed) {
      if (failed.getCause() instanceof IOException cause && cause.getCause() instanceof EOFException) {
        return Answer.NONE;
      }
      throw new UncheckedIOException(method + " " + url + target + " " + body, failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted during " + method + " " + target, interrupted);
    }
  }

  /** The response as it was sent. An empty body makes it a GET. */
  HttpResponse<String> raw(String target, String accept, String body) throws IOException, InterruptedException {
    return client.send(HttpRequest.newBuilder(URI.create(url + target)).timeout(LIMIT)
        .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body))
        .headers("Authorization", "Bearer master", "Content-Type", Request.JSON, "Accept", accept).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}

package dev.keelson.etcdctl.v2.client;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.http.HttpRequest;
import dev.keelson.etcdctl.v2.http.RequestTimeouts;
import dev.keelson.etcdctl.v2.http.V2Response;
import dev.keelson.etcdctl.v2.json.Json;
import dev.keelson.etcdctl.v2.json.JsonException;
import dev.keelson.etcdctl.v2.json.JsonReader;
import java.util.List;
import java.util.function.Supplier;

/** The client for {@code /v2/auth}, which manages users, roles and authentication. */
public final class AuthClient {
  private static final String AUTH = "/v2/auth";

  private final Cluster cluster;
  private final Supplier<RequestTimeouts> timeout;

  public AuthClient(Cluster cluster, Supplier<RequestTimeouts> timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
  }

  public void enable() throws ClientException {
    call(HttpRequest.json("PUT", AUTH + "/enable", ""));
  }

  public void disable() throws ClientException {
    call(HttpRequest.delete(AUTH + "/enable"));
  }

  /** Returns all roles. An error reports only the HTTP status. */
  public Json roles() throws ClientException {
    var response = cluster.send(HttpRequest.get(AUTH + "/roles"), timeout.get());
    if (response.status() != 200) {
      throw new ClientException.Invalid("unexpected status code " + response.status());
    }
    return read(response);
  }

  /** Returns the JSON at a path such as {@code /users}. */
  public Json get(String path) throws ClientException {
    return read(call(HttpRequest.get(AUTH + path)));
  }

  /** Creates or changes a user or a role, and returns whether it is new. */
  public boolean put(String path, GoJson json) throws ClientException {
    return call(HttpRequest.json("PUT", AUTH + path, json.toString())).status() == 201;
  }

  public void delete(String path) throws ClientException {
    call(HttpRequest.delete(AUTH + path));
  }

  /** The path of a user or a role. */
  public static String pathOf(String collection, String name) {
    return "/" + collection + "/" + QueryBuilder.encodePath(name);
  }

  public static List<String> names(Json list, String collection, String field) {
    return list.field(collection).items().stream()
        .map(item -> item.field(field).text())
        .toList();
  }

  private V2Response call(HttpRequest request) throws ClientException {
    var response = cluster.send(request, timeout.get());
    if (response.status() != 200 && response.status() != 201) {
      throw new ClientException.Invalid(read(response).field("message").text());
    }
    return response;
  }

  private static Json read(V2Response response) throws ClientException {
    try {
      return JsonReader.read(response.body());
    } catch (JsonException malformed) {
      throw new ClientException.Invalid(malformed.text());
    }
  }
}

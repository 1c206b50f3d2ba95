package dev.keelson.etcdctl.v2.client;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.http.V2Response;
import dev.keelson.etcdctl.v2.json.Json;
import dev.keelson.etcdctl.v2.json.JsonException;
import dev.keelson.etcdctl.v2.json.JsonReader;
import java.util.Optional;

/**
 * The response to an operation on keys: the action, the node, and its previous state.
 *
 * @param index etcd's index at the time of the response
 */
public record KeyEvent(String action, Node node, Optional<Node> before, String index) {
  private static final String INVALID =
      "client: response is invalid json. The endpoint is probably not valid etcd cluster endpoint";

  static KeyEvent of(V2Response response) throws ClientException {
    var json = json(response);
    if (response.status() != 200 && response.status() != 201) {
      throw refusal(json);
    }
    var before = json.field("prevNode");
    return new KeyEvent(json.field("action").text(), Node.of(json.field("node")),
        before.isNull() ? Optional.empty() : Optional.of(Node.of(before)), response.header("x-etcd-index"));
  }

  private static Json json(V2Response response) throws ClientException {
    try {
      return JsonReader.read(response.body());
    } catch (JsonException malformed) {
      throw new ClientException.Invalid(INVALID);
    }
  }

  private static ClientException refusal(Json json) {
    return new ClientException.Refused(json.field("errorCode").digits(), json.field("message").text(),
        json.field("cause").text(), json.field("index").digits());
  }

  public String toJson() {
    var json = new GoJson().openObject().name("action").text(action).name("node");
    node.writeTo(json);
    json.name("prevNode");
    before.ifPresentOrElse(node -> node.writeTo(json), () -> json.literal("null"));
    return json.closeObject().toString();
  }
}

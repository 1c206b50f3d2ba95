package dev.keelson.etcdctl.v2.client;

import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v2.json.Json;
import java.util.List;
import java.util.Optional;

/**
 * A key or a directory of the v2 tree. Numbers are kept as the server wrote them.
 *
 * @param nodes empty for a key, and for a directory that was not listed
 */
public record Node(String key, boolean isDirectory, String value, Optional<List<Node>> nodes, String createdIndex,
    String modifiedIndex, Expiry expiry) {
  /** The expiration time and remaining seconds; empty and 0 without a TTL. */
  public record Expiry(String at, String ttl) {}

  static Node of(Json json) {
    var nodes = json.field("nodes");
    return new Node(json.field("key").text(), json.field("dir").truth(), json.field("value").text(),
        nodes.isNull() ? Optional.empty() : Optional.of(nodes.items().stream().map(Node::of).toList()),
        json.field("createdIndex").digits(), json.field("modifiedIndex").digits(),
        new Expiry(json.field("expiration").text(), json.field("ttl").digits()));
  }

  /** Writes the JSON form of the Go client's struct, which differs from the server's. */
  void writeTo(GoJson json) {
    json.openObject().name("key").text(key);
    if (isDirectory) {
      json.name("dir").bool(true);
    }
    json.name("value").text(value).name("nodes");
    nodes.ifPresentOrElse(children -> {
      json.openArray();
      children.forEach(child -> child.writeTo(json));
      json.closeArray();
    }, () -> json.literal("null"));
    json.name("createdIndex").literal(createdIndex).name("modifiedIndex").literal(modifiedIndex);
    if (!expiry.at().isEmpty()) {
      json.name("expiration").text(expiry.at());
    }
    if (!expiry.ttl().equals("0")) {
      json.name("ttl").literal(expiry.ttl());
    }
    json.closeObject();
  }
}

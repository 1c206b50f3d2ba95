package dev.keelson.api.etcd.v2.keys;

import dev.keelson.base.GoJson;
import dev.keelson.base.GoTime;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreeEvent;
import dev.keelson.store.v2.TreeNode;

/** Writes events as JSON, without empty fields. */
final class TreeJson {
  private TreeJson() {}

  static byte[] event(TreeEvent event) {
    var json = new GoJson().openObject().name("action").text(event.action().jsonName());
    node(json.name("node"), event.node());
    event.prevNode().ifPresent(previous -> node(json.name("prevNode"), previous));
    return json.closeObject().line();
  }

  /** Writes only the action, for {@code noValueOnSuccess}. */
  static byte[] actionOnly(TreeEvent event) {
    return new GoJson().openObject().name("action").text(event.action().jsonName()).closeObject().line();
  }

  /** Writes a node with its children. */
  static void node(GoJson json, TreeNode node) {
    head(json, node);
    if (!node.nodes().isEmpty()) {
      json.name("nodes").openArray();
      node.nodes().forEach(child -> node(json, child));
      json.closeArray();
    }
    tail(json, node);
  }

  /** Writes the fields that precede a directory's children. */
  static void head(GoJson json, TreeNode node) {
    json.openObject();
    if (!node.path().isRoot()) {
      json.name("key").text(node.path().text().array());
    }
    node.value().map(Bytes::array).ifPresent(value -> json.name("value").text(value));
    if (node.dir()) {
      json.name("dir").bool(true);
    }
    lifetime(json, node);
  }

  static void tail(GoJson json, TreeNode node) {
    index(json, "modifiedIndex", node.modifiedIndex());
    index(json, "createdIndex", node.createdIndex());
    json.closeObject();
  }

  private static void lifetime(GoJson json, TreeNode node) {
    if (node.lifetime().isPermanent()) {
      return;
    }
    json.name("expiration").literal("\"" + GoTime.rfc3339(node.lifetime().expirationNanos()) + "\"");
    if (node.lifetime().ttlSeconds() != 0) {
      json.name("ttl").number(node.lifetime().ttlSeconds());
    }
  }

  private static void index(GoJson json, String name, long index) {
    if (index != 0) {
      json.name(name).unsigned(index);
    }
  }
}

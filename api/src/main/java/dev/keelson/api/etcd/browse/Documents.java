package dev.keelson.api.etcd.browse;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.watch.WatcherList;

/** Writes JSON as the gateway does: bytes in base64, and revisions as strings. */
final class Documents {
  private Documents() {}

  static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  static ObjectNode access(Grants grants, boolean v2) {
    var document = object().put("root", grants.root()).put("v2", v2);
    document.putArray("readable").addAll(grants.readable().stream().map(Documents::range).toList());
    document.putArray("writable").addAll(grants.writable().stream().map(Documents::range).toList());
    return document;
  }

  static ObjectNode watchers(WatcherList list) {
    var document = object().put("revision", Long.toString(list.revision())).put("count", list.count());
    document.putArray("watchers").addAll(list.watchers().stream().map(watcher -> range(watcher.range())
        .put("startRevision", Long.toString(watcher.startRevision()))
        .put("revision", Long.toString(watcher.revision())).put("client", watcher.client())).toList());
    return document;
  }

  /** {@code to} is excluded, and missing if the range has no end. */
  private static ObjectNode range(KeyRange range) {
    var document = object().put("from", range.from().array());
    range.to().ifPresent(end -> document.put("to", end.array()));
    return document;
  }
}

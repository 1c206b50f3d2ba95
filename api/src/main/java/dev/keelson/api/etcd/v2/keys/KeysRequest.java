package dev.keelson.api.etcd.v2.keys;

import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.watch.TreeWatchRequest;

/** The operation that a request to {@code /v2/keys} asks for. */
sealed interface KeysRequest {
  sealed interface Valid extends KeysRequest {
    /** Whether {@code recursive=true} was given. Permissions depend on it, whatever the method. */
    boolean recursive();
  }

  /** GET and HEAD. {@code quorum} requests a linearizable read. */
  record Read(TreePath path, boolean recursive, boolean quorum) implements Valid {}

  /** GET with {@code wait=true}. */
  record Watch(TreeWatchRequest wanted) implements Valid {
    @Override
    public boolean recursive() {
      return wanted.recursive();
    }
  }

  /** PUT, POST and DELETE. With {@code silent}, the response omits the nodes. */
  record Write(TreeCommand command, boolean recursive, boolean silent) implements Valid {}

  record Refused(KeysError error) implements KeysRequest {}
}

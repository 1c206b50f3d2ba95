package dev.keelson.api.etcd.offline;

import dev.keelson.api.etcd.backup.KeyDatabase;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.store.Store;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePart;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Copies the v2 keys of a stopped member to v3 keys, as {@code etcdctl migrate} of etcd 3.4 does.
 *
 * <p>The keys are written to {@code member/snap/db}, which the member imports through the log at its next start. So all
 * members get the same keys, also those that join later.
 *
 * @param log the member's {@code --wal-dir}
 * @param withTtl whether nodes with a TTL are copied; the copies never expire
 * @param transformer a program that converts the nodes
 * @param nowNanos the time from which the remaining TTLs are counted
 */
public record V2Migration(
    Path dataDirectory, Optional<Path> log, boolean withTtl, Optional<String> transformer, long nowNanos) {
  /** Receives a node of the v2 tree, without its children. */
  @FunctionalInterface
  interface NodeConsumer {
    void accept(TreeNode node) throws IOException;
  }

  /** Returns false if there are no v2 keys. */
  public boolean run() throws IOException, DirectoryException {
    if (!new StoppedMember(dataDirectory).hasKeelsonStore()) {
      throw new IOException(Files.exists(dataDirectory.resolve("member").resolve("wal"))
          ? dataDirectory + " was written by etcd: migrate it with etcd's own etcdctl, then start Keelson on it"
          : dataDirectory + " is not an initialized data directory");
    }
    try (DataDirectory directory = DataDirectory.open(dataDirectory);
        Store store = StoppedMember.openAndReplay(directory, log)) {
      if (isEmpty(store)) {
        return false;
      }
      if (store.revision() > 1) {
        throw new IOException("this member has v3 keys or their history (revision " + store.revision() + "), and the"
            + " revisions of migrated keys would conflict with them: copy the keys with a client instead");
      }
      try (var database = new KeyDatabase(directory.path())) {
        if (transformer.isPresent()) {
          new Transformer(transformer.get()).run(nodes -> walk(store, nodes), database);
        } else {
          walk(store, node -> addFile(node, database));
        }
        database.writeTo(dataDirectory.resolve(StoppedMember.DATABASE));
      }
      return true;
    }
  }

  private static void addFile(TreeNode node, KeyDatabase database) throws IOException {
    if (!node.dir()) {
      database.add(KeyValue.of(
          node.path().text(), node.createdIndex(), node.modifiedIndex(), 1, node.value().orElseThrow(), 0));
    }
  }

  private boolean isEmpty(Store store) throws IOException {
    boolean[] empty = {true};
    visit(store, node -> empty[0] &= node.path().isRoot());
    return empty[0];
  }

  private void walk(Store store, NodeConsumer nodes) throws IOException {
    visit(store, node -> {
      if (withTtl || node.lifetime().isPermanent()) {
        nodes.accept(node);
      }
    });
  }

  /** Directories come before their content. Hidden nodes are left out, as in etcd. */
  private void visit(Store store, NodeConsumer nodes) throws IOException {
    switch (store.tree().get(TreePath.key("/"), true, nowNanos, 0)) {
      case TreeReply.Succeeded(long _, var event) -> visit(event.node(), nodes);
      case TreeReply.Listed(long _, var cursor) -> {
        try (cursor) {
          for (var part = cursor.next(); part.isPresent(); part = cursor.next()) {
            if (!(part.get() instanceof TreePart.DirectoryEnd)) {
              nodes.accept(part.get().node());
            }
          }
        }
      }
      case TreeReply.Refused _, TreeReply.Swept _ -> throw new IllegalStateException("the root cannot be listed");
    }
  }

  private static void visit(TreeNode node, NodeConsumer nodes) throws IOException {
    nodes.accept(node);
    for (TreeNode child : node.nodes()) {
      visit(child, nodes);
    }
  }
}

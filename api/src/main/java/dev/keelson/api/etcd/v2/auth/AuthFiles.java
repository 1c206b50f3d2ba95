package dev.keelson.api.etcd.v2.auth;

import dev.keelson.api.etcd.tree.TreeService;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.Comparison;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.TreeReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Writes the files of users and roles. Futures fail as those of {@link TreeService} do. */
final class AuthFiles {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final AuthTree tree;
  private final TreeService service;

  AuthFiles(AuthTree tree, TreeService service) {
    this.tree = tree;
    this.service = service;
  }

  /** Completes once {@link AuthTree} has everything that any member had acknowledged before. */
  CompletableFuture<Void> confirmed() {
    return service.confirmed();
  }

  /** Returns false if the file already exists. */
  CompletableFuture<Boolean> create(TreePath path, byte[] json) {
    return ensureLayout().thenCompose(_ -> service.submit(
        new TreeCommand.Create(path, false, Bytes.wrap(json), service.permanent())))
        .thenApply(reply -> wasApplied(reply, TreeRefusal.Code.NODE_EXIST));
  }

  /** Returns false if the file has changed since the index. etcd would overwrite the concurrent change. */
  CompletableFuture<Boolean> replace(TreePath path, long index, byte[] json) {
    return service.submit(new TreeCommand.CompareAndSwap(
        path, new Comparison(Bytes.EMPTY, index), Bytes.wrap(json), service.permanent()))
        .thenApply(reply -> wasApplied(reply, TreeRefusal.Code.TEST_FAILED, TreeRefusal.Code.KEY_NOT_FOUND));
  }

  /** Returns false if the file does not exist. */
  CompletableFuture<Boolean> delete(TreePath path) {
    return ensureLayout().thenCompose(_ -> service.submit(
            new TreeCommand.Delete(path, false, false, service.nowNanos())))
        .thenApply(reply -> wasApplied(reply, TreeRefusal.Code.KEY_NOT_FOUND));
  }

  CompletableFuture<Void> setEnabled(boolean on) {
    return ensureLayout().thenCompose(_ -> service.submit(new TreeCommand.Update(
        AuthTree.ENABLED, Bytes.utf8(Boolean.toString(on)), service.permanent())))
        .thenAccept(AuthFiles::wasApplied);
  }

  /** Creates missing directories and the "enabled" file in etcd's order, because each advances the index. */
  private CompletableFuture<Void> ensureLayout() {
    return tree.hasEnabledFile() ? DONE : directory(AuthTree.HOME)
        .thenCompose(_ -> directory(AuthTree.USERS))
        .thenCompose(_ -> directory(AuthTree.ROLES))
        .thenCompose(_ -> createIfAbsent(AuthTree.ENABLED, false, Bytes.utf8("false")));
  }

  private CompletableFuture<Void> directory(TreePath path) {
    return createIfAbsent(path, true, Bytes.EMPTY);
  }

  private CompletableFuture<Void> createIfAbsent(TreePath path, boolean dir, Bytes value) {
    return service.submit(new TreeCommand.Create(path, dir, value, service.permanent()))
        .thenAccept(reply -> wasApplied(reply, TreeRefusal.Code.NODE_EXIST));
  }

  private static boolean wasApplied(TreeReply reply, TreeRefusal.Code... expected) {
    if (reply instanceof TreeReply.Refused(var refusal)) {
      if (List.of(expected).contains(refusal.code())) {
        return false;
      }
      throw new IllegalStateException("the v2 store rejected a user or role record: " + refusal);
    }
    return true;
  }
}

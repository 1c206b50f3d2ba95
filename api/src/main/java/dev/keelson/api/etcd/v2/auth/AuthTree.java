package dev.keelson.api.etcd.v2.auth;

import dev.keelson.store.CommitListener;
import dev.keelson.store.Tree;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.Namespace;
import dev.keelson.store.v2.TreeChange;
import dev.keelson.store.v2.TreeNode;
import dev.keelson.store.v2.TreePath;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Users and roles as this member has applied them. Any thread may read; the applying thread updates them.
 *
 * <p>The paths are etcd's, including the parent {@code /2}, because creating it advances the index too.
 */
public final class AuthTree implements CommitListener {
  static final TreePath HOME = path("/2");
  static final TreePath USERS = path("/2/users");
  static final TreePath ROLES = path("/2/roles");
  static final TreePath ENABLED = path("/2/enabled");

  private static final Bytes TRUE = Bytes.utf8("true");

  private final Tree tree;
  private final AtomicReference<AuthData> known;
  private final AtomicLong version = new AtomicLong();

  /** A file's content and the index of its last change. */
  record Versioned<T>(T value, long index) {}

  /** The user and role files by name. {@code enabled} is empty until its file exists. */
  private record AuthData(Optional<Boolean> enabled, ConcurrentNavigableMap<Bytes, Versioned<User>> users,
      ConcurrentNavigableMap<Bytes, Versioned<Role>> roles) {
    static AuthData empty() {
      return new AuthData(Optional.empty(), new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
    }

    AuthData after(TreeNode node) {
      if (node.dir()) {
        return this;
      }
      var path = node.path();
      if (path.equals(ENABLED)) {
        return new AuthData(node.value().map(TRUE::equals), users, roles);
      }
      if (path.parent().equals(USERS)) {
        putOrRemove(users, node, node.value().map(Bytes::array).map(User::decode));
      } else if (path.parent().equals(ROLES)) {
        putOrRemove(roles, node, node.value().map(Bytes::array).map(Role::decode));
      }
      return this;
    }

    /** The event of a removal has no value. */
    private static <T> void putOrRemove(ConcurrentNavigableMap<Bytes, Versioned<T>> files, TreeNode node,
        Optional<T> value) {
      value.ifPresentOrElse(
          some -> files.put(node.path().name(), new Versioned<>(some, node.modifiedIndex())),
          () -> files.remove(node.path().name()));
    }
  }

  private static TreePath path(String text) {
    return new TreePath(Namespace.AUTH, Bytes.utf8(text));
  }

  /** Reads the current state. No entry may be applied until this is registered as a commit listener. */
  public AuthTree(Tree tree) {
    this.tree = tree;
    this.known = new AtomicReference<>(read(tree));
  }

  private static AuthData read(Tree tree) {
    return tree.all(Namespace.AUTH).stream().reduce(AuthData.empty(), AuthData::after, (_, last) -> last);
  }

  /** Whether the "enabled" file exists. */
  boolean hasEnabledFile() {
    return known.get().enabled().isPresent();
  }

  long version() {
    return isEnabled() ? version.get() : -1;
  }

  boolean isEnabled() {
    return known.get().enabled().orElse(false);
  }

  Optional<Versioned<User>> user(String name) {
    return Optional.ofNullable(known.get().users().get(Bytes.utf8(name)));
  }

  Optional<Versioned<Role>> role(String name) {
    return name.equals(Role.ROOT.name())
        ? Optional.of(new Versioned<>(Role.ROOT, 0))
        : Optional.ofNullable(known.get().roles().get(Bytes.utf8(name)));
  }

  /** Returns the users in order. As in every v2 listing, names that begin with an underscore are hidden. */
  List<User> users() {
    return values(known.get().users().values()).filter(user -> !isHidden(user.name())).toList();
  }

  /** Returns the roles in order, including root. */
  List<Role> roles() {
    var all = new ConcurrentSkipListMap<>(known.get().roles());
    all.put(Bytes.utf8(Role.ROOT.name()), new Versioned<>(Role.ROOT, 0));
    return values(all.values()).filter(role -> !isHidden(role.name())).toList();
  }

  private static <T> Stream<T> values(Collection<Versioned<T>> files) {
    return files.stream().map(Versioned::value);
  }

  private static boolean isHidden(String name) {
    return name.startsWith("_");
  }

  @Override
  public void treeChanged(List<TreeChange> changes, OptionalLong firstExpiration) {
    for (var change : changes) {
      if (change.event().path().namespace() == Namespace.AUTH) {
        known.set(known.get().after(change.event().node()));
        version.incrementAndGet();
      }
    }
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    known.set(read(tree));
    version.incrementAndGet();
  }
}

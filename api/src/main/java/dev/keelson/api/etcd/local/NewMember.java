package dev.keelson.api.etcd.local;

import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A locked data directory without a member, for a program that learns its member's ids from a running cluster. */
public final class NewMember implements AutoCloseable {
  private static final String DISCARDED = "member.discarded";

  private final DataDirectory directory;

  private NewMember(DataDirectory directory) {
    this.directory = directory;
  }

  /** Whether the directory has a member's data, ours or etcd's. */
  public static boolean exists(Path dataDirectory) {
    var member = DataDirectory.unlocked(dataDirectory).path();
    return Stream.of("identity", "store", "snap").anyMatch(name -> Files.exists(member.resolve(name)));
  }

  /** Creates and locks the directory. */
  public static NewMember open(Path dataDirectory) throws DirectoryException, IOException {
    var directory = DataDirectory.open(dataDirectory);
    try {
      if (exists(dataDirectory)) {
        throw new DirectoryException("another process has created a member in " + dataDirectory + "; start again");
      }
      deleteTree(dataDirectory.resolve(DISCARDED));
      return new NewMember(directory);
    } catch (DirectoryException | IOException refused) {
      directory.close();
      throw refused;
    }
  }

  /** Atomically moves a stopped member's data aside. The next {@link #open} deletes it. */
  public static void discard(Path dataDirectory) throws DirectoryException, IOException {
    try (var directory = DataDirectory.open(dataDirectory)) {
      Files.move(directory.path(), dataDirectory.resolve(DISCARDED), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static void deleteTree(Path root) throws IOException {
    if (Files.exists(root)) {
      try (var files = Files.walk(root)) {
        for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /** Writes the identity of the member that the cluster has just added. */
  public void join(long clusterId, long memberId, List<LocalMember> members) throws DirectoryException {
    directory.writeIdentity(identity(clusterId, memberId, members));
  }

  static Identity identity(long clusterId, long memberId, List<LocalMember> members) {
    return new Identity(clusterId, memberId, members.stream().map(member ->
        new Member(member.id(), member.name(), member.peerUrls(), member.clientUrls(), member.learner())).toList(),
        true);
  }

  @Override
  public void close() throws IOException {
    directory.close();
  }
}

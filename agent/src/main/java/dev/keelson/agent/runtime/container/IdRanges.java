package dev.keelson.agent.runtime.container;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Allocates the ranges of the node's user and group ids for pods with {@code hostUsers: false}. The only state is a
 * file in the directory of each such pod, so a range survives restarts, and is free once that directory is removed.
 * Thread-safe.
 */
final class IdRanges {
  static final int LENGTH = 1 << 16;

  /** The highest id is not valid, so the last range cannot be used. */
  private static final long END = (1L << 32) - LENGTH;
  private static final String FILE = "first-host-id";
  private static final String OWNER = "kubelet";
  private static final Pattern ENTRY = Pattern.compile("([^:#]+):(\\d{1,10}):(\\d{1,10})");

  private final Path pods;
  private final Path etc;
  private final ReentrantLock lock = new ReentrantLock();

  /** A line of /etc/subuid or /etc/subgid. */
  private record Subordinate(String owner, long first, long end) {
    boolean contains(long range) {
      return first <= range && range + LENGTH <= end;
    }

    boolean overlaps(long range) {
      return first < range + LENGTH && range < end;
    }
  }

  /** @param etc the directory of {@code subuid} and {@code subgid} */
  IdRanges(Path pods, Path etc) {
    this.pods = pods;
    this.etc = etc;
  }

  /** Returns the first id of the pod's range, if it has one. */
  OptionalLong find(String podUid) throws IOException {
    var text = TextFile.textIfExists(pods.resolve(podUid).resolve(FILE));
    // A number without its line end was cut short, and may be the id of one of the node's own users.
    return text.matches("\\d{1,10}\n") ? OptionalLong.of(Long.parseLong(text.strip())) : OptionalLong.empty();
  }

  /** Returns the first id of the pod's range, and allocates a range if the pod has none. */
  long allocate(String podUid) throws IOException {
    lock.lock();
    try {
      var own = find(podUid);
      if (own.isPresent()) {
        return own.getAsLong();
      }
      long first = firstFreeRange();
      var directory = Files.createDirectories(pods.resolve(podUid));
      // A file that a power cut damages does no harm: the pod's processes are gone too.
      Files.writeString(directory.resolve(FILE), first + "\n");
      return first;
    } finally {
      lock.unlock();
    }
  }

  private long firstFreeRange() throws IOException {
    var taken = new HashSet<Long>();
    try (var directories = Files.newDirectoryStream(pods, Files::isDirectory)) {
      for (var directory : directories) {
        find(directory.getFileName().toString()).ifPresent(taken::add);
      }
    }
    var users = entries("subuid");
    var groups = entries("subgid");
    return LongStream.iterate(LENGTH, first -> first < END, first -> first + LENGTH)
        .filter(first -> !taken.contains(first) && isAllowed(users, first) && isAllowed(groups, first)).findFirst()
        .orElseThrow(() -> new IOException("could not find an empty slot to allocate a user namespace: give the user "
            + OWNER + " more ids in /etc/subuid and /etc/subgid, " + LENGTH + " for each pod"));
  }

  /** Ids of other users are never taken: their rootless containers could signal and trace the pod's processes. */
  private static boolean isAllowed(List<Subordinate> entries, long first) {
    var own = entries.stream().filter(entry -> entry.owner().equals(OWNER)).toList();
    return own.isEmpty() ? entries.stream().noneMatch(entry -> entry.overlaps(first))
        : own.stream().anyMatch(entry -> entry.contains(first));
  }

  private List<Subordinate> entries(String file) throws IOException {
    return TextFile.textIfExists(etc.resolve(file)).lines().map(line -> ENTRY.matcher(line.strip()))
        .filter(Matcher::matches).map(entry -> {
          long first = Long.parseLong(entry.group(2));
          return new Subordinate(entry.group(1), first, first + Long.parseLong(entry.group(3)));
        }).toList();
  }
}

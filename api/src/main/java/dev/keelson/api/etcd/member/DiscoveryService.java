package dev.keelson.api.etcd.member;

import dev.keelson.api.etcd.member.DiscoveryRegistry.Entry;
import dev.keelson.api.etcd.member.DiscoveryRegistry.Listing;
import dev.keelson.api.etcd.member.DiscoveryRegistry.Refusal;
import dev.keelson.base.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs etcd's discovery protocol, in which the members of a new cluster register to find each other. The registry has a
 * key for each member, with its name and peer URLs, and {@code _config/size} with their number.
 *
 * @param memberId this member's ID in hexadecimal, which is its key
 */
record DiscoveryService(DiscoveryRegistry keys, String memberId) {
  private static final Logger LOG = LoggerFactory.getLogger(DiscoveryService.class);
  private static final int DOUBLINGS_MAX = 8;

  /**
   * Registers this member, and waits until there are enough of them. Blocks.
   *
   * @param self name and peer URLs in the form of {@code --initial-cluster}
   * @return the peer URLs of all members, by name
   */
  Map<String, List<String>> join(String self) throws DirectoryException {
    try {
      int size = size();
      var _ = withRetries(() -> members(size)); // fails before registering if the cluster is full
      register(self);
      var members = withRetries(() -> members(size));
      while (members.entries().size() < size) {
        var known = members;
        LOG.atInfo().addKeyValue("discovery-url", keys.location())
            .addKeyValue("found-peers", known.entries().size())
            .addKeyValue("needed-peers", size - known.entries().size())
            .log("found peers from discovery server; waiting for more");
        members = withRetries(() -> {
          keys.awaitChange(known.index());
          return members(size);
        });
      }
      LOG.atInfo().addKeyValue("discovery-url", keys.location()).addKeyValue("found-peers", size)
          .log("found all needed peers from discovery server");
      return cluster(members.entries(), size);
    } catch (Refusal refused) {
      throw failed(String.valueOf(refused.getMessage()), "");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw failed("interrupted", "");
    }
  }

  private DirectoryException failed(String why, String remedy) {
    return new DirectoryException("failed to join discovery cluster (" + why + ") at " + keys.location() + remedy);
  }

  private String newTokenHint() {
    return "; use a new discovery " + keys.identifier() + " for each new cluster";
  }

  private int size() throws DirectoryException, Refusal, InterruptedException {
    try {
      int size = Integer.parseInt(withRetries(() -> keys.read("_config/size")));
      if (size > 0) {
        return size;
      }
    } catch (NumberFormatException _) {
      // A size that is not a number is treated like 0, which is invalid.
    } catch (Refusal refused) {
      if (refused.code() == DiscoveryRegistry.KEY_NOT_FOUND) {
        throw failed("discovery: size key not found",
            "; first set the key _config/size under that " + keys.identifier() + " to the number of members");
      }
      throw refused;
    }
    throw failed("discovery: size key is bad", "; _config/size must be the number of members");
  }

  private void register(String self) throws DirectoryException, Refusal {
    try {
      keys.create(memberId, self);
    } catch (Refusal refused) {
      if (refused.code() == DiscoveryRegistry.KEY_EXISTS) {
        throw failed("discovery: found duplicate id", "; a member with these --initial-advertise-peer-urls is already"
            + " registered: give each member its own URLs; if it was this member, start it with its previous"
            + " --data-dir, or use a new discovery URL for a new cluster");
      }
      throw refused;
    } catch (IOException lost) {
      throw failed(Causes.of(lost), "; start this member again");
    }
  }

  /** Returns the first {@code size} registrations. Fails if the cluster is full without this member. */
  private Listing members(int size) throws IOException, Refusal, DirectoryException {
    var found = keys.list();
    var first = found.entries().subList(0, Math.min(size, found.entries().size()));
    if (first.size() == size && !containsSelf(first)) {
      throw failed("discovery: cluster is full", newTokenHint());
    }
    return new Listing(first, found.index());
  }

  private boolean containsSelf(List<Entry> entries) {
    return entries.stream().anyMatch(entry -> entry.name().equals(memberId));
  }

  private Map<String, List<String>> cluster(List<Entry> entries, int size) throws DirectoryException {
    var members = new TreeMap<String, List<String>>();
    for (var entry : entries) {
      for (var pair : entry.value().split(",", -1)) {
        int equals = pair.indexOf('=');
        if (equals <= 0) {
          throw failed("discovery: invalid URL", newTokenHint());
        }
        members.merge(pair.substring(0, equals), List.of(pair.substring(equals + 1)), DiscoveryService::mergeSorted);
      }
    }
    if (members.size() != size) {
      throw failed("discovery: found duplicate name", ": give each member a unique --name" + newTokenHint());
    }
    return members;
  }

  private static List<String> mergeSorted(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).sorted().toList();
  }

  @FunctionalInterface
  private interface RegistryCall<T> {
    T call() throws IOException, Refusal, DirectoryException;
  }

  /** Retries until there is a response, with etcd's backoff. */
  private <T> T withRetries(RegistryCall<T> request) throws Refusal, DirectoryException, InterruptedException {
    for (int tries = 1;; tries++) {
      try {
        return request.call();
      } catch (IOException unreachable) {
        var pause = Duration.ofSeconds(1L << Math.min(tries, DOUBLINGS_MAX));
        LOG.atWarn().addKeyValue("url", keys.location()).addKeyValue("reason", Causes.of(unreachable))
            .addKeyValue("backoff", pause.toSeconds() + "s").log("retry connecting to discovery service");
        Thread.sleep(pause);
      }
    }
  }
}

package dev.keelson.api.etcd.member;

import dev.keelson.base.GoDuration;
import dev.keelson.base.worker.Workers;
import dev.keelson.raft.Replica;
import dev.keelson.raft.ReplicationException;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes this member's name and client URLs to the cluster, retrying until it succeeds. Does not block. */
public final class Publisher {
  private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final Replica replica;
  private final Identity identity;
  private final Duration timeout;

  public Publisher(Replica replica, Identity identity, Duration timeout) {
    this.replica = replica;
    this.identity = identity;
    this.timeout = timeout;
  }

  /** Whether the store has the member's client URLs, and thus all entries from before its first start. */
  public static boolean isPublished(Store store, long memberId) {
    try (View view = store.view()) {
      return view.members().stream().anyMatch(member -> member.id() == memberId && !member.clientUrls().isEmpty());
    }
  }

  /** Completes when this member has applied its own announcement. Only then is the member ready. */
  public CompletableFuture<Void> publish(String name, List<String> clientUrls) {
    var announcement = new Command.PublishMember(identity.memberId(), name, clientUrls);
    return replica.propose(new Command.BootstrapMembers(identity.members()), timeout)
        .thenCompose(_ -> replica.propose(announcement, timeout))
        .thenAccept(_ -> logPublished(announcement))
        .exceptionallyCompose(failure -> retryLater(announcement, failure));
  }

  private void logPublished(Command.PublishMember announcement) {
    LOG.atInfo()
        .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
        .addKeyValue("local-member-attributes",
            "{Name:" + announcement.name() + " ClientURLs:[" + String.join(" ", announcement.clientUrls()) + "]}")
        .addKeyValue("request-path", "/0/members/" + Long.toHexString(identity.memberId()) + "/attributes")
        .addKeyValue("cluster-id", Long.toHexString(identity.clusterId()))
        .addKeyValue("publish-timeout", GoDuration.format(timeout))
        .log("published local member to cluster through raft");
  }

  private CompletableFuture<Void> retryLater(Command.PublishMember announcement, Throwable failure) {
    if (failure.getCause() instanceof ReplicationException cause && cause.kind() == ReplicationException.Kind.STOPPED) {
      return CompletableFuture.failedFuture(cause);
    }
    if (!replica.isAside()) { // after stepping aside, each attempt fails at once, and warnings would fill the disk
      LOG.atWarn()
          .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
          .addKeyValue("error", String.valueOf(failure.getMessage()))
          .log("failed to publish local member to cluster through raft");
    }
    var due = new CompletableFuture<Void>();
    var published = due.thenCompose(_ -> publish(announcement.name(), announcement.clientUrls()));
    Workers.SYSTEM.named("publish retry").once(RETRY_PAUSE, () -> due.complete(null));
    return published;
  }
}

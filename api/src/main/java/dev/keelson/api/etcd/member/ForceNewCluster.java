package dev.keelson.api.etcd.member;

import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continues without the other members when their majority is permanently lost ({@code --force-new-cluster}). They are
 * removed from the member list, and their ids cannot be used again. The cluster keeps its id.
 */
public final class ForceNewCluster {
  private static final Logger LOG = LoggerFactory.getLogger(ForceNewCluster.class);

  private final Identity identity;
  private final Replica replica;
  private final Duration timeout;

  public ForceNewCluster(Identity identity, Replica replica, Duration timeout) {
    this.identity = identity;
    this.replica = replica;
    this.timeout = timeout;
  }

  /** Removes all other members, and blocks until the removals are applied. Idempotent. */
  public void removeOthers(Store store) throws IOException {
    LOG.atInfo()
        .addKeyValue("cluster-id", Long.toHexString(identity.clusterId()))
        .addKeyValue("local-member-id", Long.toHexString(identity.memberId()))
        .log("forcing restart member");
    propose(new Command.BootstrapMembers(identity.members())); // also waits until the whole log is applied
    for (Member member : members(store)) {
      if (member.id() != identity.memberId()) {
        propose(new Command.RemoveMember(member.id()));
        LOG.atInfo()
            .addKeyValue("removed-remote-peer-id", Long.toHexString(member.id()))
            .addKeyValue("removed-remote-peer-urls", member.peerUrls())
            .log("removed member");
      } else if (member.learner()) {
        propose(new Command.PromoteMember(member.id()));
      }
    }
  }

  private static List<Member> members(Store store) {
    try (View view = store.view()) {
      return view.members();
    }
  }

  private void propose(Command command) throws IOException {
    try {
      replica.propose(command, timeout).join();
    } catch (CompletionException failed) {
      throw new IOException("--force-new-cluster failed: " + failed.getCause() + "; restart with the same flags",
          failed);
    }
  }
}

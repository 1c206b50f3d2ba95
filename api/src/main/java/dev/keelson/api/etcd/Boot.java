package dev.keelson.api.etcd;

import dev.keelson.api.etcd.config.ClusterSettings;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DataDirectory;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.member.Identity;
import dev.keelson.api.etcd.member.RunningCluster;
import dev.keelson.api.etcd.offline.EtcdWal;
import dev.keelson.api.etcd.tls.PortTls;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.ReplicaSettings.Start;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines this member's identity from the data directory or, for a new member, from the flags. If there is data, the
 * {@code --initial-...} flags are ignored, as in etcd: addresses change, and service units keep the flags of the first
 * start. Without data, {@code --force-new-cluster} is ignored. With data, an interrupted start with that flag is
 * completed.
 *
 * @param start the voters to assume until the log has a configuration
 */
record Boot(Identity identity, ReplicaSettings.Start start) {
  private static final Logger LOG = LoggerFactory.getLogger(Boot.class);

  static Boot of(Settings settings, DataDirectory directory, Optional<PortTls> tls)
      throws DirectoryException {
    Optional<Identity> known = directory.identity();
    if (known.isPresent()) {
      LOG.info("the server is already initialized as member before, starting as etcd member");
      if (settings.cluster().registers()) {
        LOG.warn("discovery token is ignored since cluster already initialized; valid logs are found");
      }
      return new Boot(known.get(), settings.cluster().forced() || directory.isForcingNewCluster() ? Start.ALONE
          : known.get().joined() ? Start.JOINS : Start.FOUNDS);
    }
    requireWholeDatabase(settings, directory);
    boolean alone = settings.cluster().forced() && directory.etcdDatabase().isPresent();
    if (settings.cluster().joins() && !alone) {
      if (settings.cluster().registers()) {
        throw new DirectoryException("discovery URL should not be set when joining existing initial cluster: list its"
            + " members in --initial-cluster");
      }
      return new Boot(join(resolveBootstrap(settings), directory, tls), Start.JOINS);
    }
    Identity chosen = (alone ? staticBootstrap(settings).alone() : resolveBootstrap(settings)).identity();
    directory.writeIdentity(chosen);
    return new Boot(chosen, Start.FOUNDS);
  }

  /** Runs before anything is written next to etcd's files. If etcd had a --wal-dir, this member has the same one. */
  private static void requireWholeDatabase(Settings settings, DataDirectory directory) throws DirectoryException {
    Optional<Path> database = directory.etcdDatabase();
    if (database.isEmpty()) {
      return;
    }
    try {
      new EtcdWal(directory.etcdLog()).requireAppliedTo(database.get());
      if (!settings.member().logDirectory().isEmpty()) {
        new EtcdWal(Path.of(settings.member().logDirectory())).requireAppliedTo(database.get());
      }
    } catch (IOException refused) {
      throw new DirectoryException("cannot import etcd's data: " + refused.getMessage());
    }
  }

  private static Identity join(Bootstrap resolveBootstrap, DataDirectory directory, Optional<PortTls> tls)
      throws DirectoryException {
    var found = RunningCluster.fetch(resolveBootstrap.otherPeerUrls(), tls.map(members -> members));
    Identity chosen = resolveBootstrap.identityIn(found.clusterId(), found.members());
    directory.writeIdentity(chosen);
    return chosen;
  }

  private static Bootstrap resolveBootstrap(Settings settings) throws DirectoryException {
    ClusterSettings cluster = settings.cluster();
    if (cluster.registry().isPresent()) {
      return staticBootstrap(settings).register(cluster.registry().get().url(), cluster.registry().get().proxy());
    }
    if (cluster.discoveryCluster().isPresent()) {
      return staticBootstrap(settings).register(cluster.discoveryCluster().get());
    }
    return cluster.discovery().isPresent()
        ? Bootstrap.fromSrvRecords(
            settings.member().name(), cluster.peerUrls(), cluster.discovery().get(), cluster.token())
        : staticBootstrap(settings);
  }

  /** Returns the members listed in {@code --initial-cluster}, or only this member if the flag is not set. */
  private static Bootstrap staticBootstrap(Settings settings) {
    ClusterSettings cluster = settings.cluster();
    return new Bootstrap(
        settings.member().name(), cluster.peerUrls(), cluster.initial().peerUrls(), cluster.token());
  }
}

package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.api.etcd.PeerRequests;
import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.base.Causes;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.operations.status.ServerEvents;
import dev.keelson.orchestrator.operations.volume.OwnApi;
import dev.keelson.orchestrator.operations.witness.ApiUrlFile;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.storage.local.LocalStore;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the upgrade support of a server or a witness. The starting thread must call it before the member reports its
 * version, because a started member without the upgrade endpoint on its peer port counts as an earlier release.
 */
public final class ServerUpgrades {
  private static final Logger LOG = LoggerFactory.getLogger(ServerUpgrades.class);

  private final RunningMember member;
  private final Settings settings;
  private final Path kubeconfig;
  private final StoredUpgrade stored;
  private final String self;

  /** {@code kubeconfig} is the administrator's. */
  public ServerUpgrades(RunningMember member, Settings settings, Path kubeconfig) {
    this.member = member;
    this.settings = settings;
    this.kubeconfig = kubeconfig;
    this.stored = new StoredUpgrade(new LocalStore(member.kv(), SystemTime.CLOCK), member.members().clusterId());
    this.self = Long.toHexString(member.members().selfId());
  }

  public void startOnServer(ApiServer server, Closer closer) {
    var local = server.transport(User.SERVER);
    serveOrders(new FileClient(local)::download, closer);
    var poller = new MachinePoller(new RestClient(closer.add(new OwnApi(local, kubeconfig))),
        new PeerRequests(settings), self, SystemTime.CLOCK);
    var name = settings.member().name();
    var events = new UpgradeEvents(closer.add(ServerEvents.start(server, name, SystemTime.CLOCK)), name);
    new UpgradeRoutes(stored, request -> {
      var members = poller.members();
      return new UpgradePlanner(members, poller.queryAll(members), stored.read()).plan(request);
    }, server.access(), events).addTo(server.routes());
    closer.add(UpgradeDriver.start(stored, poller, member.members()::leads, events, Workers.SYSTEM));
  }

  public void startOnWitness(Closer closer) {
    serveOrders(this::downloadFromAnyServer, closer);
  }

  /** Serves the peer endpoint. A request is only a notification: the member reads its order from the store. */
  private void serveOrders(LocalUpgrades.Fetch fetch, Closer closer) {
    var machine = closer.add(LocalUpgrades.ofThisProcess());
    member.reports().serve(MachinePoller.PEER_PATH, endpoint -> {
      try {
        if (endpoint.equals(MachinePoller.NOTIFY)) {
          stored.read().flatMap(plan -> plan.orderFor(each -> each.member().equals(self)))
              .ifPresent(order -> machine.submit(order, fetch));
        }
      } catch (RuntimeException failed) {
        LOG.warn("Failed to read this machine's part of the upgrade; will retry: {}", Causes.of(failed));
      }
      return machine.facts().toJson().toString();
    });
  }

  private void downloadFromAnyServer(SharedFile file, Path target) throws IOException, InterruptedException {
    var admin = Kubeconfig.read(kubeconfig);
    var failure = new IOException("this witness knows no server yet");
    for (var url : ApiUrlFile.read(settings.member().dataDirectory())) {
      try (var transport = new HttpsTransport(new Kubeconfig(url, admin.tls(), admin.token()), "keelson")) {
        new FileClient(transport).download(file, target);
        return;
      } catch (IOException failed) {
        failure = failed;
      }
    }
    throw failure;
  }
}

package dev.keelson.localcluster.hub;

import dev.keelson.localcluster.machine.Processes;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.serving.owner.Administrators;
import dev.keelson.serving.owner.Connection;
import dev.keelson.serving.owner.OwnerQueries;
import dev.keelson.serving.owner.SocketOwners;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Answers the servers' queries whether a client of the store is an administrator. The client may be in another node, or
 * on the machine, where it connects to a forwarded port or to a node's address. Thread-safe.
 */
final class StoreClients implements OwnerQueries.Check {
  private final Layout layout;
  private final Forwarder forwarder;

  StoreClients(Layout layout, Forwarder forwarder) {
    this.layout = layout;
    this.forwarder = forwarder;
  }

  @Override
  public boolean isAdministrator(Connection connection) throws IOException {
    for (int i : layout.indexes()) {
      if (layout.ipv4().node(i).equals(connection.client().getAddress().getHostAddress())) {
        var init = Processes.initPid(layout, Layout.node(i));
        return init.isPresent()
            && new SocketOwners(Path.of("/proc/" + init.getAsLong())).isOneOf(Administrators.defaults(), connection);
      }
    }
    var uids = Administrators.defaultsPlusFile(layout.file(Layout.STORE_ADMINS));
    // This process runs as root, but only connects on behalf of others, also as the registry proxy.
    var owners = new SocketOwners(Administrators.SELF).exceptProcess(ProcessHandle.current().pid());
    return forwarder.checkOrigin(connection, origin -> owners.isOneOf(uids, origin));
  }
}

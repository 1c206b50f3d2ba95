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
 * Tells the servers in the nodes which of their clients are administrators: on the machine, whether they connect to a
 * forwarded port or to a node's address, and in other nodes.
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
      if (layout.four().node(i).equals(connection.client().getAddress().getHostAddress())) {
        var init = Processes.init(layout, Layout.node(i));
        return init.isPresent()
            && new SocketOwners(Path.of("/proc/" + init.getAsLong())).isOneOf(Administrators.usual(), connection);
      }
    }
    var uids = Administrators.withThoseIn(layout.file(Layout.STORE_ADMINS));
    // This process is root's, but connects only for others, also as the registry proxy.
    var owners = new SocketOwners(Administrators.SELF).exceptProcess(ProcessHandle.current().pid());
    return forwarder.checkOrigin(connection, origin -> owners.isOneOf(uids, origin));
  }
}

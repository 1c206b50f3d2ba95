package dev.keelson.api.etcd.auth;

import dev.keelson.serving.owner.Administrators;
import dev.keelson.serving.owner.Connection;
import dev.keelson.serving.owner.OwnerQueries;
import dev.keelson.serving.owner.SocketOwners;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognizes the administrators of this machine among the clients of a member (decision 0049). Thread-safe. */
public final class LocalClients implements OwnerQueries.Check {
  private final OwnAddresses addresses = new OwnAddresses();
  private final SocketOwners owners = new SocketOwners(Administrators.SELF)
      .exceptProcess(ProcessHandle.current().pid());
  private final @Nullable String file;
  private final @Nullable String socket;

  public LocalClients(Map<String, String> environment) {
    this.file = environment.get(Administrators.FILE_VARIABLE);
    this.socket = environment.get(OwnerQueries.SOCKET_VARIABLE);
  }

  @Override
  public boolean isAdministrator(Connection connection) throws IOException {
    if (!addresses.test(connection.client().getAddress())) {
      return socket != null && OwnerQueries.isAdministrator(Path.of(socket), connection);
    }
    var uids = file == null ? Administrators.defaults() : Administrators.defaultsPlusFile(Path.of(file));
    return owners.isOneOf(uids, connection);
  }
}

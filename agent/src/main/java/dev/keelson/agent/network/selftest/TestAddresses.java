package dev.keelson.agent.network.selftest;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;

/**
 * The addresses of the test pods in one pod network. They must be in that network, because firewalls admit pods by
 * their addresses. They are reserved like any pod's, by a file in the store of the CNI plugin host-local.
 */
record TestAddresses(Network subnet, InetAddress client, InetAddress server) {
  /** A container's id and interface, in the plugin's format. */
  private static final String OWNER = "keelson-self-test\r\neth0";
  /** In a network of less than 32 addresses, pods need them all. */
  private static final int HOST_BITS_MIN = 5;
  /** The network's own address and the gateway's. */
  private static final int FIRST_FOR_PODS = 2;

  /** Takes the last free addresses, or those of an earlier run. */
  static TestAddresses reserve(Path store, Network subnet) throws IOException {
    int hostBits = subnet.address().getAddress().length * Byte.SIZE - subnet.bits();
    if (hostBits < HOST_BITS_MIN) {
      throw new IOException("the pod network " + subnet + " is too small to spare two addresses");
    }
    int count = 1 << Math.min(hostBits, Byte.SIZE);
    var candidates = new ArrayList<InetAddress>();
    for (int distance = 1; distance < count - FIRST_FOR_PODS; distance++) { // 0 is the broadcast address
      candidates.add(fromEnd(subnet, distance));
    }
    Files.createDirectories(store);
    var own = new ArrayList<InetAddress>();
    for (var address : candidates) {
      if (isReserved(store, address)) {
        own.add(address);
      }
    }
    for (var address : candidates) {
      if (own.size() < 2 && tryReserve(store, address)) {
        own.add(address);
      }
    }
    if (own.size() < 2) {
      throw new IOException("the pod network " + subnet + " has no free addresses");
    }
    return new TestAddresses(subnet, own.get(0), own.get(1));
  }

  /** The plugin creates its files exclusively too, so no lock is needed. */
  private static boolean tryReserve(Path store, InetAddress address) throws IOException {
    try {
      Files.writeString(store.resolve(IpSyntax.text(address)), OWNER, StandardOpenOption.CREATE_NEW);
      return true;
    } catch (FileAlreadyExistsException taken) {
      return false;
    }
  }

  private static boolean isReserved(Path store, InetAddress address) throws IOException {
    var file = store.resolve(IpSyntax.text(address));
    return Files.exists(file) && TextFile.textIfExists(file).lines().toList().equals(OWNER.lines().toList());
  }

  /** False after somebody has emptied the store, so that pods could get these addresses. */
  boolean areReserved(Path store) throws IOException {
    return isReserved(store, client) && isReserved(store, server);
  }

  /** Returns the address that is {@code distance}, at most 255, below the last one of the network. */
  private static InetAddress fromEnd(Network subnet, int distance) throws UnknownHostException {
    var bytes = subnet.address().getAddress();
    for (int bit = subnet.bits(); bit < bytes.length * Byte.SIZE; bit++) {
      bytes[bit / Byte.SIZE] |= (byte) (0x80 >> (bit % Byte.SIZE));
    }
    bytes[bytes.length - 1] -= (byte) distance;
    return InetAddress.getByAddress(bytes);
  }

  /** Returns the address of the bridge, which the CNI plugins choose in the same way. */
  InetAddress gateway() {
    return subnet.gateway();
  }

  Family family() {
    return subnet.family();
  }
}

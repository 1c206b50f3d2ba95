package dev.keelson.agent.network.dns;

import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/**
 * The stream of records from the agent to its DNS server: all services, an end mark, and then each change. Both ends
 * always run the same version, because an agent feeds only the server that it has started.
 */
public final class RecordFeed {
  private static final int PUT = 1;
  private static final int REMOVE = 2;
  private static final int COMPLETE = 3;

  private RecordFeed() {}

  /** Writes until the thread is interrupted or the reader is gone, and then closes the stream. */
  public static void write(ServiceCache services, OutputStream stream) {
    Set<ObjectKey> due = ConcurrentHashMap.newKeySet();
    var changed = new Semaphore(0);
    var unsubscribe = services.listen(key -> {
      due.add(key);
      changed.release();
    });
    try (var out = new DataOutputStream(new BufferedOutputStream(stream))) {
      services.synced().get();
      writeAll(services, due, out);
      out.write(COMPLETE);
      while (true) {
        out.flush();
        changed.acquire();
        changed.drainPermits();
        writeAll(services, due, out);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (IOException | ExecutionException gone) {
      // The server has exited. DnsProcess reports that.
    } finally {
      unsubscribe.run();
    }
  }

  private static void writeAll(ServiceCache services, Set<ObjectKey> due, DataOutputStream out) throws IOException {
    for (var key : List.copyOf(due)) {
      due.remove(key); // before it is read, so that a later change is written too
      var names = services.service(key).map(service -> ServiceNames.of(service, services.slices(key)));
      out.write(names.isPresent() ? PUT : REMOVE);
      out.writeUTF(key.namespace());
      out.writeUTF(key.name());
      if (names.isPresent()) {
        writeNames(names.get(), out);
      }
    }
  }

  private static void writeNames(ServiceNames names, DataOutputStream out) throws IOException {
    out.writeInt(names.addresses().size());
    for (var address : names.addresses()) {
      out.writeUTF(address.getHostAddress());
    }
    out.writeUTF(names.alias());
    writePorts(names.ports(), out);
    out.writeInt(names.hosts().size());
    List<Host.Port> previous = List.of();
    for (var host : names.hosts()) {
      out.writeUTF(host.name());
      out.writeUTF(host.address().getHostAddress());
      // The hosts of a slice share their ports, which would otherwise take memory for each host.
      boolean shared = host.ports().equals(previous);
      out.writeBoolean(shared);
      if (!shared) {
        writePorts(host.ports(), out);
      }
      previous = host.ports();
    }
  }

  private static void writePorts(List<Host.Port> ports, DataOutputStream out) throws IOException {
    out.writeInt(ports.size());
    for (var port : ports) {
      out.writeUTF(port.name());
      out.writeUTF(port.protocol());
      out.writeInt(port.number());
    }
  }

  /**
   * Applies the next change to the records. Returns false at the mark that follows the initial services.
   *
   * @throws EOFException if the agent has exited; a change that it wrote in part is not applied
   */
  static boolean read(DataInputStream in, ServiceRecords records) throws IOException {
    int kind = in.readByte();
    if (kind == COMPLETE) {
      return false;
    }
    var key = new ObjectKey(in.readUTF(), in.readUTF());
    if (kind == PUT) {
      records.put(key, readNames(in));
    } else {
      records.remove(key);
    }
    return true;
  }

  private static ServiceNames readNames(DataInputStream in) throws IOException {
    var addresses = new ArrayList<InetAddress>();
    for (int left = in.readInt(); left > 0; left--) {
      addresses.add(InetAddress.ofLiteral(in.readUTF()));
    }
    var alias = in.readUTF();
    var ports = readPorts(in);
    var hosts = new ArrayList<Host>();
    List<Host.Port> previous = List.of();
    for (int left = in.readInt(); left > 0; left--) {
      var name = in.readUTF();
      var address = InetAddress.ofLiteral(in.readUTF());
      previous = in.readBoolean() ? previous : readPorts(in);
      hosts.add(new Host(name, address, previous));
    }
    return new ServiceNames(addresses, alias, ports, hosts);
  }

  private static List<Host.Port> readPorts(DataInputStream in) throws IOException {
    var ports = new ArrayList<Host.Port>();
    for (int left = in.readInt(); left > 0; left--) {
      ports.add(new Host.Port(in.readUTF(), in.readUTF(), in.readInt()));
    }
    return ports;
  }
}

package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.EtherSocket;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.election.Candidate;
import dev.keelson.orchestrator.client.election.Election;
import dev.keelson.orchestrator.client.election.ElectionTimes;
import dev.keelson.orchestrator.client.election.ServerHealth;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.election.VirtualAddresses;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the virtual IP address of the API. The servers elect its holder with a Lease, which each writes through its
 * own API server. The holder adds the address to its interface with the lifetime of the Lease, so the kernel removes it
 * when the server is killed, hangs, or loses its quorum.
 */
public final class ApiAddress implements VirtualAddresses {
  /** Outlasts an election in the store, and bounds the outage when the holder hangs. */
  static final Duration LIFETIME = Duration.ofSeconds(6);

  private static final Logger LOG = LoggerFactory.getLogger(ApiAddress.class);
  private static final ElectionTimes TIMES = new ElectionTimes(LIFETIME, Duration.ofSeconds(4), Duration.ofSeconds(1));
  private static final long CAP_NET_ADMIN_AND_RAW = 3 << 12;

  @Override
  public void check(String address, String own) {
    VirtualAddressCheck.checkNetwork(address, own);
    if ((capabilities() & CAP_NET_ADMIN_AND_RAW) != CAP_NET_ADMIN_AND_RAW) {
      throw VirtualAddressCheck.error(address, "needs CAP_NET_ADMIN and CAP_NET_RAW: run the server as root");
    }
  }

  private static long capabilities() {
    try {
      return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith("CapEff:"))
          .mapToLong(line -> Long.parseUnsignedLong(line.substring("CapEff:".length()).strip(), 16)).sum();
    } catch (IOException unknown) {
      return -1;
    }
  }

  @Override
  public AutoCloseable share(String address, String own, ApiClient client, ServerHealth servers, InstantSource clock)
      throws InterruptedException {
    var lease = new ObjectKey("kube-system", "keelson-api-address-" + address.replace(':', '-').replaceAll("-$", "-0"));
    if (isNew(client, lease)) {
      var holderMac = VirtualAddressCheck.findHolder(address, VirtualAddressCheck.checkNetwork(address, own));
      if (holderMac.isPresent() && isNew(client, lease)) { // or another server has been elected meanwhile
        throw VirtualAddressCheck.inUse(address, holderMac.get());
      }
    }
    EtherSocket.load();
    var holding = new AddressHolder(address, IpSyntax.parse(own).map(IpSyntax::text).orElse(own));
    // The identity outlasts a restart, so that a holder need not wait for its own Lease to expire.
    var candidate = new Candidate(lease, own, TIMES, Takeover.whenDown(servers));
    return Election.start(client, candidate, clock, () -> holding::release, holding::renew);
  }

  private static boolean isNew(ApiClient client, ObjectKey lease) {
    try {
      return client.find(Lease.TYPE, lease).isEmpty();
    } catch (Refusal unknown) {
      return false;
    }
  }

  /** Adds and removes the address on this server. Only the election's worker calls it. */
  private static final class AddressHolder {
    private final String address;
    private final String own;
    private Optional<BalancerDevice.Nic> nic = Optional.empty();
    private String lastFailure = "";

    AddressHolder(String address, String own) {
      this.address = address;
      this.own = own;
    }

    /**
     * Announces the address each time, because the former holder may answer for it a little longer. Returns false if
     * another server has to hold it: for example, Java starts no programs after an upgrade has replaced its runtime.
     */
    boolean renew() {
      try {
        var here = nic.isPresent() ? nic.get() : new BalancerDevice(Tools.HOST).findNic(own)
            .orElseThrow(() -> new IOException("no Ethernet interface has the address " + own));
        nic = Optional.of(here);
        // Never preferred, so that the machine's own connections do not use it as their source.
        var command = "ip addr replace %s dev %s valid_lft %d preferred_lft 0%s".formatted(
            withPrefix(), here.name(), LIFETIME.toSeconds(), IpSyntax.isV6(address) ? " nodad" : "");
        Tools.HOST.run(command.split(" "));
        EtherSocket.send(here.device(), Announcement.of(here.address(), address));
        lastFailure = "";
      } catch (IOException failed) {
        nic = Optional.empty();
        if (!lastFailure.equals(failed.toString())) {
          LOG.error("Failed to hold the virtual address {}; will retry: {}", address, failed.getMessage());
        }
        lastFailure = failed.toString();
        return false;
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
      return true;
    }

    void release() throws InterruptedException {
      try {
        if (nic.isPresent()) {
          Tools.HOST.run("ip", "addr", "del", withPrefix(), "dev", nic.get().name());
        }
      } catch (IOException expired) {
        LOG.debug("The virtual address {} is gone already: {}", address, expired.getMessage());
      }
      nic = Optional.empty();
    }

    private String withPrefix() {
      return address + (IpSyntax.isV6(address) ? "/128" : "/32");
    }
  }
}

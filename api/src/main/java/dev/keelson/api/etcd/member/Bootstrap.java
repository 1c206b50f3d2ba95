package dev.keelson.api.etcd.member;

import dev.keelson.api.etcd.config.DiscoveryCluster;
import dev.keelson.discovery.Discovery;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The initial membership of a cluster, from flags or discovery, from which this member derives its identity.
 *
 * @param peerUrls the peer URLs of all members, by name
 */
public record Bootstrap(String ownName, List<String> ownPeerUrls, Map<String, List<String>> peerUrls, String token) {
  public Bootstrap {
    ownPeerUrls = List.copyOf(ownPeerUrls);
    peerUrls = Map.copyOf(peerUrls);
  }

  /**
   * Finds the members in the SRV records of a domain. A record is this member's if its address and scheme match. The
   * names of other members do not matter, so each is named after its URL.
   */
  public static Bootstrap fromSrvRecords(String ownName, List<String> ownPeerUrls, Discovery discovery, String token)
      throws DirectoryException {
    var own = resolved(ownPeerUrls);
    var scheme = URI.create(ownPeerUrls.getFirst()).getScheme();
    var members = new HashMap<String, List<String>>();
    try {
      for (var peer : discovery.peers()) {
        if (!own.containsAll(resolved(List.of(peer.url())))) {
          members.put(peer.url(), List.of(peer.url()));
        } else if (peer.scheme().equals(scheme)) {
          members.put(ownName, List.of(peer.url()));
        }
      }
    } catch (IOException unknown) {
      throw new DirectoryException("--discovery-srv=" + discovery.domain() + " found no members: "
          + unknown.getMessage());
    }
    if (!members.containsKey(ownName)) {
      throw new DirectoryException("cannot find local etcd member \"" + ownName + "\" in SRV records: "
          + discovery.domain() + " needs a record for " + String.join(",", ownPeerUrls));
    }
    return new Bootstrap(ownName, ownPeerUrls, members, token);
  }

  /** Registers with a v2 discovery service and returns the discovered cluster. Blocks until it is complete. */
  public Bootstrap register(URI directory, Proxy proxy) throws DirectoryException {
    return register(new DiscoveryV2Keys(directory, proxy));
  }

  /** Registers with a v3 discovery service and returns the discovered cluster. Blocks until it is complete. */
  public Bootstrap register(DiscoveryCluster cluster) throws DirectoryException {
    try (var keys = DiscoveryV3Keys.open(cluster)) {
      return register(keys);
    } catch (IOException unusable) {
      throw new DirectoryException("cannot connect to --discovery-endpoints: " + unusable.getMessage());
    }
  }

  private Bootstrap register(DiscoveryRegistry registry) throws DirectoryException {
    var memberId = Long.toHexString(alone().identity().memberId());
    var self = ownPeerUrls.stream().map(url -> ownName + "=" + url).collect(Collectors.joining(","));
    return new Bootstrap(ownName, ownPeerUrls, new DiscoveryService(registry, memberId).join(self), token);
  }

  /** Derives the cluster and member IDs. Throws if the member list is invalid. */
  public Identity identity() throws DirectoryException {
    List<String> listed = validatedOwnUrls();
    List<Member> members = peerUrls.values().stream()
        .map(urls -> new Member(MemberIds.member(urls, token), "", urls, List.of(), false))
        .sorted((one, other) -> Long.compareUnsigned(one.id(), other.id()))
        .toList();
    return new Identity(MemberIds.cluster(members), MemberIds.member(listed, token), members, false);
  }

  /** Returns this member as a single-member cluster. */
  public Bootstrap alone() {
    return new Bootstrap(ownName, ownPeerUrls, Map.of(ownName, ownPeerUrls), token);
  }

  /** Returns the URLs of other members that can be queried about an existing cluster. */
  public List<String> otherPeerUrls() throws DirectoryException {
    List<String> own = validatedOwnUrls();
    return peerUrls.values().stream().flatMap(List::stream).filter(url -> !own.contains(url)).sorted().toList();
  }

  /** Finds this member in a running cluster. Throws if the member lists do not match. */
  public Identity identityIn(long clusterId, List<Member> members) throws DirectoryException {
    List<String> own = validatedOwnUrls();
    if (members.size() != peerUrls.size()) {
      throw mismatch(members, "member count is unequal");
    }
    Member self = null;
    for (List<String> urls : peerUrls.values()) {
      Member matched = members.stream().filter(member -> Set.copyOf(member.peerUrls()).equals(Set.copyOf(urls)))
          .findFirst().orElseThrow(() -> mismatch(members, "unmatched member while checking PeerURLs " + urls));
      self = urls.equals(own) ? matched : self;
    }
    return new Identity(clusterId, Objects.requireNonNull(self).id(), members, true);
  }

  private static DirectoryException mismatch(List<Member> members, String why) {
    String actualUrls = members.stream().flatMap(member -> member.peerUrls().stream()).sorted()
        .collect(Collectors.joining(","));
    return new DirectoryException("error validating peerURLs: " + why + "; the cluster's members have the peer URLs "
        + actualUrls
        + ": add this member first (keelson-etcdctl member add), and list all members in --initial-cluster");
  }

  private List<String> validatedOwnUrls() throws DirectoryException {
    List<String> listed = peerUrls.get(ownName);
    if (listed == null) {
      throw new DirectoryException("couldn't find local name \"" + ownName
          + "\" in the initial cluster configuration; set --name to one of the names in --initial-cluster");
    }
    refuseRepeatedUrls();
    refuseOtherUrls(listed);
    return listed;
  }

  private void refuseRepeatedUrls() throws DirectoryException {
    Set<String> seen = new HashSet<>();
    for (List<String> urls : peerUrls.values()) {
      for (String url : urls) {
        if (!seen.add(url)) {
          throw new DirectoryException("--initial-cluster has the peer URL " + url
              + " twice; each member needs its own URLs");
        }
      }
    }
  }

  private void refuseOtherUrls(List<String> listed) throws DirectoryException {
    if (!resolved(listed).equals(resolved(ownPeerUrls))) {
      throw new DirectoryException("--initial-cluster has " + ownName + "=" + String.join("," + ownName + "=", listed)
          + " but missing from --initial-advertise-peer-urls=" + String.join(",", ownPeerUrls)
          + "; both flags must list the same URLs");
    }
  }

  /** Resolves URLs to addresses, because two lists may name the same host differently. */
  private static Set<String> resolved(List<String> urls) {
    Set<String> addresses = new HashSet<>();
    for (String url : urls) {
      URI parsed = URI.create(url);
      addresses.add(address(String.valueOf(parsed.getHost())) + ":" + parsed.getPort());
    }
    return addresses;
  }

  private static String address(String host) {
    try {
      return InetAddress.getByName(host).getHostAddress();
    } catch (UnknownHostException unknown) {
      return host;
    }
  }
}

package dev.keelson.agent.network.dns;

import dev.keelson.orchestrator.value.IpSyntax;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Answers queries for names of the cluster from the current {@link ServiceRecords}. Thread-safe. */
final class Zone {
  /** CoreDNS' TTL, which is short because endpoints change often. */
  private static final long TTL_SECONDS = 5;

  /** The total weight, which is divided among the SRV records of a response. */
  private static final int WEIGHTS = 100;

  private static final String VERSION = "1.1.0";
  private static final Pattern REVERSE = Pattern.compile("(?i).*\\.(in-addr|ip6)\\.arpa\\.");

  private final Name domain;
  private final Name server;
  private final InetAddress address;
  private final ServiceRecords serviceRecords;

  /** @param address this server's IP address */
  Zone(String domain, InetAddress address, ServiceRecords serviceRecords) {
    this.domain = name(domain.endsWith(".") ? domain : domain + ".");
    this.server = inZone("ns.dns");
    this.address = address;
    this.serviceRecords = serviceRecords;
  }

  private static Name name(String text) {
    try {
      return Name.fromString(text);
    } catch (TextParseException wrong) {
      throw new IllegalArgumentException("\"" + text + "\" is not a valid domain name: " + wrong.getMessage(), wrong);
    }
  }

  private Name inZone(String labels) {
    return name(labels + "." + domain);
  }

  ZoneResult find(Name name, int type) {
    try {
      return lookUp(name, type);
    } catch (RuntimeException inexpressible) { // No query may crash the server.
      return new ZoneResult.Failed();
    }
  }

  private ZoneResult lookUp(Name name, int type) {
    if (name.subdomain(domain)) {
      var labels = new ArrayList<String>();
      for (int i = name.labels() - domain.labels() - 1; i >= 0; i--) {
        labels.add(name.getLabelString(i).toLowerCase(Locale.ROOT));
      }
      return find(name, type, labels);
    }
    return REVERSE.matcher(name.toString()).matches() ? reverse(name, type) : new ZoneResult.OutsideZone();
  }

  /** Returns the SOA record of a negative answer, with the time for which it may be cached. */
  Record soaRecord() {
    return new SOARecord(
        domain, DClass.IN, TTL_SECONDS, server, inZone("hostmaster"), 1, 7200, 1800, 86400, TTL_SECONDS);
  }

  /** Looks up a name by its labels below the cluster domain, from right to left. */
  private ZoneResult find(Name name, int type, List<String> labels) {
    return switch (labels.isEmpty() ? "" : labels.getFirst()) {
      case "" -> apex(type);
      // SERVFAIL until all services are known: clients cache NXDOMAIN, but repeat a failed query.
      case "svc" -> serviceRecords.isComplete() ? service(name, type, labels) : new ZoneResult.Failed();
      case "pod" -> pod(name, type, labels);
      case "dns-version" -> labels.size() > 1 ? new ZoneResult.Missing()
          : ifType(type, Type.TXT, new TXTRecord(name, DClass.IN, TTL_SECONDS, VERSION));
      case "dns" -> labels.equals(List.of("dns")) ? ZoneResult.Known.of(List.of())
          : labels.equals(List.of("dns", "ns")) ? addresses(name, type, Stream.of(address)) : new ZoneResult.Missing();
      default -> new ZoneResult.Missing();
    };
  }

  private ZoneResult apex(int type) {
    return switch (type) {
      case Type.SOA -> ZoneResult.Known.of(List.of(soaRecord()));
      case Type.NS -> ZoneResult.Known.of(List.of(new NSRecord(domain, DClass.IN, TTL_SECONDS, server)));
      default -> ZoneResult.Known.of(List.of());
    };
  }

  private static ZoneResult ifType(int type, int wanted, Record record) {
    return ZoneResult.Known.of(type == wanted || type == Type.ANY ? List.of(record) : List.of());
  }

  private ZoneResult service(Name name, int type, List<String> labels) {
    if (labels.size() < 3) {
      return labels.size() == 1 || serviceRecords.hasNamespace(labels.get(1)) ? ZoneResult.Known.of(List.of())
          : new ZoneResult.Missing();
    }
    var found = serviceRecords.find(labels.get(1), labels.get(2));
    if (found.isEmpty()) {
      return new ZoneResult.Missing();
    }
    var service = found.get();
    return switch (labels.size()) {
      case 3 -> service.alias().isEmpty() ? serviceName(name, type, service, labels) : alias(name, service);
      case 4 -> host(name, type, service, labels);
      case 5 -> port(name, type, service, labels);
      default -> new ZoneResult.Missing();
    };
  }

  /**
   * Answers for the service's own name. A headless service without ready endpoints has no name (Kubernetes DNS
   * specification, § 2.4.1). As in CoreDNS, an SRV query returns all ports; members of a StatefulSet find each other
   * that way.
   */
  private ZoneResult serviceName(Name name, int type, ServiceNames service, List<String> labels) {
    var destinations = service.destinations();
    if (destinations.isEmpty()) {
      return new ZoneResult.Missing();
    }
    return type == Type.SRV ? ports(name, service, labels, _ -> true) : addresses(name, type, destinations.stream());
  }

  private static ZoneResult alias(Name name, ServiceNames service) {
    var target = name(service.alias().endsWith(".") ? service.alias() : service.alias() + ".");
    return new ZoneResult.Alias(new CNAMERecord(name, DClass.IN, TTL_SECONDS, target), target);
  }

  private ZoneResult host(Name name, int type, ServiceNames service, List<String> labels) {
    var label = labels.get(3);
    if (label.equals("_tcp") || label.equals("_udp") || label.equals("_sctp")) {
      return ZoneResult.Known.of(List.of()); // Names below it may exist.
    }
    var hosts = service.hosts().stream().filter(host -> host.name().equals(label)).toList();
    if (hosts.isEmpty()) {
      return new ZoneResult.Missing();
    }
    return type == Type.SRV ? ports(name, service.of(hosts), labels, _ -> true)
        : addresses(name, type, hosts.stream().map(Host::address).distinct());
  }

  private ZoneResult port(Name name, int type, ServiceNames service, List<String> labels) {
    var port = labels.get(4);
    var protocol = labels.get(3);
    if (!port.startsWith("_") || !protocol.startsWith("_")) {
      return new ZoneResult.Missing();
    }
    var found = ports(name, service, labels, each -> each.matches(port.substring(1), protocol.substring(1)));
    if (found.records().isEmpty()) {
      return new ZoneResult.Missing();
    }
    return type == Type.SRV || type == Type.ANY ? found : ZoneResult.Known.of(List.of());
  }

  /** Returns SRV records that point to each host of a headless service, or otherwise to the service's name. */
  private ZoneResult.Known ports(Name name, ServiceNames service, List<String> labels, Predicate<Host.Port> wanted) {
    var base = labels.get(2) + "." + labels.get(1) + ".svc";
    var all = service.isHeadless()
        ? service.hosts().stream()
            .map(host -> new SrvHost(inZone(host.name() + "." + base), host.ports(), List.of(host.address())))
        : Stream.of(new SrvHost(inZone(base), service.ports(), service.addresses()));
    var srvHosts = all.filter(place -> place.ports().stream().anyMatch(wanted)).toList();
    var targets = srvHosts.stream().flatMap(place -> place.ports().stream().filter(wanted)
        .map(port -> new Target(place.name(), port.number()))).distinct().toList();
    int weight = Math.max(1, WEIGHTS / Math.max(1, targets.size()));
    return new ZoneResult.Known(
        targets.stream().<Record>map(target ->
            new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, weight, target.port(), target.name())).toList(),
        srvHosts.stream().flatMap(place -> place.addresses().stream().map(each -> address(place.name(), each)))
            .distinct().toList());
  }

  private record SrvHost(Name name, List<Host.Port> ports, List<InetAddress> addresses) {}

  private record Target(Name name, int port) {}

  /** Answers for {@code 10-244-1-2.NAMESPACE.pod}. The name contains the address, so no pod is looked up. */
  private static ZoneResult pod(Name name, int type, List<String> labels) {
    if (labels.size() < 3) {
      return ZoneResult.Known.of(List.of());
    }
    var text = labels.get(2);
    var address = IpSyntax.parse(text.replace('-', text.matches("\\d+-\\d+-\\d+-\\d+") ? '.' : ':'));
    return address.isPresent() && labels.size() == 3
        ? addresses(name, type, address.stream()) : new ZoneResult.Missing();
  }

  private ZoneResult reverse(Name name, int type) {
    try {
      var owners = serviceRecords.namesOf(ReverseMap.fromName(name));
      return owners.isEmpty() ? new ZoneResult.OutsideZone() : ZoneResult.Known.of(type == Type.PTR || type == Type.ANY
          ? owners.stream().map(this::owner).<Record>map(owner ->
              new PTRRecord(name, DClass.IN, TTL_SECONDS, owner)).toList()
          : List.of());
    } catch (UnknownHostException _) {
      return new ZoneResult.OutsideZone();
    }
  }

  private Name owner(String name) {
    return inZone(name + ".svc");
  }

  private static ZoneResult addresses(Name name, int type, Stream<InetAddress> addresses) {
    return ZoneResult.Known.of(addresses.filter(address -> type == Type.ANY
        || type == (address instanceof Inet4Address ? Type.A : Type.AAAA)).map(each -> address(name, each)).toList());
  }

  private static Record address(Name name, InetAddress address) {
    return address instanceof Inet4Address
        ? new ARecord(name, DClass.IN, TTL_SECONDS, address) : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
  }
}

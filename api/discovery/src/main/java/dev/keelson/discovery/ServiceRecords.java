package dev.keelson.discovery;

import static java.util.Comparator.comparingInt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;

/**
 * Looks up SRV records (RFC 2782). The JDK's DNS client is sufficient, and needs no jar that every start of etcdctl
 * would have to open.
 */
final class ServiceRecords {
  private static final Map<String, String> SETTINGS = Map.of(
      Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory",
      "com.sun.jndi.dns.timeout.initial", "1000",
      "com.sun.jndi.dns.timeout.retries", "3");

  private ServiceRecords() {}

  /** A host, without the trailing dot, and its port. */
  record Target(int priority, String host, int port) {
    /** Parses "priority weight port host". */
    static Target parse(String text) {
      var parts = text.split(" ", -1);
      return new Target(Integer.parseInt(parts[0]), parts[3].replaceFirst("\\.$", ""), Integer.parseInt(parts[2]));
    }
  }

  /** Returns at least one target, sorted by priority. */
  @SuppressWarnings("BanJNDI") // the DNS provider returns only strings, and deserializes nothing
  static List<Target> of(String name) throws IOException {
    try {
      var settings = new Properties();
      settings.putAll(SETTINGS);
      var dns = new InitialDirContext(settings);
      var records = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
      var targets = new ArrayList<Target>();
      for (int i = 0; records != null && i < records.size(); i++) {
        targets.add(Target.parse(records.get(i).toString()));
      }
      if (targets.isEmpty()) {
        throw new NameNotFoundException();
      }
      targets.sort(comparingInt(Target::priority));
      return targets;
    } catch (NameNotFoundException none) {
      throw new IOException("lookup " + name + ": no such host", none);
    } catch (NamingException failed) {
      throw new IOException("lookup " + name + ": " + failed.getMessage(), failed);
    }
  }
}

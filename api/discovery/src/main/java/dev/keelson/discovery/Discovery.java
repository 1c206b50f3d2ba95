package dev.keelson.discovery;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the members of an etcd cluster by the SRV records of a domain.
 *
 * @param suffix the suffix of the record names, for several clusters in one domain; may be empty
 */
public record Discovery(String domain, String suffix) {
  /** The scheme, host and port of a member's URL. */
  public record Place(String scheme, String host, int port) {
    public String url() {
      return scheme + "://" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
  }

  /** Returns the client endpoints, https first. */
  public List<Place> clients() throws IOException {
    return find("etcd-client");
  }

  /** Returns the client URLs. Unless {@code insecure}, it skips each plain HTTP URL with a warning. */
  public List<String> clientUrls(boolean insecure, Consumer<String> warnings) throws IOException {
    var urls = new ArrayList<String>();
    for (var place : clients()) {
      if (insecure || place.scheme().equals("https")) {
        urls.add(place.url());
      } else {
        warnings.accept("ignoring discovered insecure endpoint \"" + place.url() + "\"");
      }
    }
    return urls;
  }

  /** Returns the peer endpoints, https first. */
  public List<Place> peers() throws IOException {
    return find("etcd-server");
  }

  /** Fails only if there are records neither for https nor for http. */
  private List<Place> find(String service) throws IOException {
    var found = new ArrayList<Place>();
    var failures = new ArrayList<String>();
    add("https", service + "-ssl", found, failures);
    add("http", service, found, failures);
    if (found.isEmpty()) {
      throw new IOException("dns lookup errors: " + String.join(" and ", failures));
    }
    return found;
  }

  private void add(String scheme, String service, List<Place> found, List<String> failures) {
    try {
      var name = "_" + service + (suffix.isEmpty() ? "" : "-" + suffix) + "._tcp." + domain;
      ServiceRecords.of(name).forEach(record -> found.add(new Place(scheme, record.host(), record.port())));
    } catch (IOException missing) {
      failures.add(String.valueOf(missing.getMessage()));
    }
  }
}

package dev.keelson.bench.kube;

import dev.keelson.bench.load.HttpScript;
import dev.keelson.bench.peer.ApiServers;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** The requests of each workload. */
final class Scripts {
  /** Makes a ConfigMap about 600 bytes long on the wire. */
  private static final String VALUE = "x".repeat(480);

  static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

  static final String JSON = "application/json";
  static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

  private static final int OK = 200;
  private static final int CREATED = 201;
  private static final int NOT_FOUND = 404;

  private Scripts() {}

  /** Creates ConfigMaps of 600 bytes. All clients share the counter {@code names}, so each name is unique. */
  static HttpScript creates(AtomicInteger names) {
    return creates(ApiServers.ADMIN, CONFIG_MAPS, names);
  }

  static HttpScript creates(String token, String path, AtomicInteger names) {
    return new HttpScript() {
      @Override
      public byte[] next() {
        return Request.post(token, path, configMap("bench-" + names.getAndIncrement()));
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        return status == CREATED && bodyBytes > VALUE.length();
      }
    };
  }

  /** Creates ConfigMaps until there are {@code count}. */
  static HttpScript fills(AtomicInteger names, int count) {
    return fills(names, count, CONFIG_MAPS, number -> configMap("bench-" + number));
  }

  /** Creates the objects numbered from {@code names} up to {@code count}. All clients share the counter. */
  static HttpScript fills(AtomicInteger names, int count, String path, IntFunction<String> objects) {
    return new HttpScript() {
      private int number;

      @Override
      public boolean done() {
        number = names.getAndUpdate(taken -> taken < count ? taken + 1 : taken);
        return number >= count;
      }

      @Override
      public byte[] next() {
        return Request.post(ApiServers.ADMIN, path, objects.apply(number));
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        return status == CREATED;
      }
    };
  }

  /** Requests each path in turn until it exists. */
  static HttpScript awaits(int count, IntFunction<String> paths) {
    return new HttpScript() {
      private int found;

      @Override
      public boolean done() {
        return found == count;
      }

      @Override
      public byte[] next() {
        return Request.get(ApiServers.ADMIN, paths.apply(found));
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        found += status == OK ? 1 : 0;
        return status == OK || status == NOT_FOUND;
      }
    };
  }

  /** Creates ConfigMaps, and deletes each before the next, so that their number does not grow. */
  static HttpScript createsAndDeletes(AtomicInteger names) {
    return new HttpScript() {
      private String created = "";

      @Override
      public byte[] next() {
        if (!created.isEmpty()) {
          var gone = Request.delete(ApiServers.ADMIN, CONFIG_MAPS + "/" + created);
          created = "";
          return gone;
        }
        created = "passing-" + names.getAndIncrement();
        return Request.post(ApiServers.ADMIN, CONFIG_MAPS, configMap(created));
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        return status == (created.isEmpty() ? OK : CREATED);
      }
    };
  }

  static String configMap(String name) {
    return """
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"value":"%s"}}""".formatted(name, VALUE);
  }

  /** Reads one object as a user who has the permission through a role. */
  static HttpScript gets(String accept) {
    return reads(CONFIG_MAPS + "/read", accept, VALUE.length());
  }

  /** Lists all ConfigMaps in one request. */
  static HttpScript lists(String accept, int bytesMin) {
    return reads(CONFIG_MAPS + "?resourceVersion=0", accept, bytesMin);
  }

  /** Reads the path repeatedly as {@link ApiServers#READER}. */
  static HttpScript reads(String path, String accept, int bytesMin) {
    return reads(ApiServers.READER, path, accept, bytesMin);
  }

  static HttpScript reads(String token, String path, String accept, int bytesMin) {
    var request = Request.get(token, path, accept);
    return new HttpScript() {
      @Override
      public byte[] next() {
        return request;
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        return status == OK && bodyBytes > bytesMin;
      }
    };
  }
}

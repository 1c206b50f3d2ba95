package dev.keelson.bench.kube;

import dev.keelson.bench.load.HttpLoad;
import dev.keelson.bench.load.HttpScript;
import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.peer.ApiServers;
import dev.keelson.bench.wire.HttpConnections;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/** The Kubernetes API workloads for one cluster. They share counters, so object names are unique. Thread-safe. */
public final class ApiLoads {
  private static final int CONNECTIONS = 50;
  private static final int INSTALLERS = 4;
  private static final String DISCOVERY = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  private static final int OBJECT_BYTES_MIN = 600;
  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(10);

  private final ApiServers servers;
  private final AtomicInteger keptCount = new AtomicInteger();
  private final AtomicInteger temporaryCount = new AtomicInteger();

  private ApiLoads(ApiServers servers) {
    this.servers = servers;
  }

  /** Creates what the workloads need. */
  public static ApiLoads prepare(ApiServers servers) throws IOException, InterruptedException {
    Setup.grantReader(servers);
    return new ApiLoads(servers);
  }

  public CountedLoad creates() {
    return of("creates", servers, CONNECTIONS, _ -> Scripts.creates(keptCount));
  }

  /** Deletes each object after creating it, so the data does not grow. */
  public CountedLoad createsAndDeletes() {
    return of("creates and deletes", servers, CONNECTIONS, _ -> Scripts.createsAndDeletes(temporaryCount));
  }

  Workload gets(String accept) {
    return of("gets", servers, CONNECTIONS, _ -> Scripts.gets(accept));
  }

  /** Lists all objects that have been created so far. */
  public Workload lists() {
    return lists(Scripts.JSON);
  }

  Workload lists(String accept) {
    return of("lists", servers, 1, _ -> Scripts.lists(accept, keptCount.get() * OBJECT_BYTES_MIN));
  }

  /** Creates objects until at least the given number exists, and returns the actual number. */
  public int fill(int objects) throws IOException, InterruptedException {
    of("filling", servers, CONNECTIONS, _ -> Scripts.fills(keptCount, objects))
        .runToCompletion(servers.target(), FILL_TIMEOUT);
    return keptCount.get();
  }

  /** Creates all {@link LargeCrds} from a few concurrent clients, and waits until they are served. */
  void createCrds() throws IOException, InterruptedException {
    var defined = new AtomicInteger();
    of("defining", servers, INSTALLERS,
        _ -> Scripts.fills(defined, LargeCrds.COUNT, LargeCrds.PATH, LargeCrds::json))
        .runToCompletion(servers.target(), FILL_TIMEOUT);
    of("waiting for the CRDs", servers, 1, _ -> Scripts.awaits(LargeCrds.COUNT, LargeCrds::objectsPath))
        .runToCompletion(servers.target(), FILL_TIMEOUT);
  }

  /** Requests aggregated discovery, as kubectl does. */
  Workload discovery() {
    return of("discovery", servers, 1, _ -> Scripts.reads("/apis", DISCOVERY, LargeCrds.COUNT * 100));
  }

  /** Requests the OpenAPI document of one group of CRDs. */
  Workload openApi() {
    var path = "/openapi/v3/apis/" + LargeCrds.group(0) + "/v1";
    return of("OpenAPI", servers, 1, _ -> Scripts.reads(path, Scripts.JSON, 4_000_000));
  }

  static HttpLoad of(String title, ApiServers servers, int clients, IntFunction<HttpScript> scripts) {
    return new HttpLoad(title, title, clients, connections(servers), scripts);
  }

  static Supplier<HttpConnections> connections(ApiServers servers) {
    return () -> {
      try {
        return HttpConnections.secure(servers.caFile());
      } catch (SSLException broken) {
        throw new UncheckedIOException(broken);
      }
    };
  }
}

package dev.keelson.orchestrator.storage.etcd;

import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Resolves one gRPC target to a list of endpoints: {@code etcd-endpoints:///host:port,host:port}. gRPC's
 * synchronization context owns the state; each host name is looked up by a worker "etcd-resolver".
 */
final class EndpointResolver extends NameResolver {
  private static final String SCHEME = "etcd-endpoints";
  private static final Duration RESOLVE_PERIOD = Duration.ofSeconds(1);

  private final List<String> endpoints;
  /** Serializes all access to the fields below. */
  private final SynchronizationContext owner;
  private final Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
  /** One worker for each endpoint that has a host name. */
  private final List<Worker> pollers = new ArrayList<>();

  private EndpointResolver(List<String> endpoints, SynchronizationContext owner) {
    this.endpoints = endpoints;
    this.owner = owner;
  }

  /** Returns the gRPC target that {@link Provider} resolves. */
  static String target(EtcdEndpoints endpoints) {
    return SCHEME + ":///" + String.join(",",
        endpoints.urls().stream().map(url -> url.getHost() + ":" + EtcdEndpoints.port(url)).toList());
  }

  @Override
  public String getServiceAuthority() {
    return endpoints.getFirst();
  }

  @Override
  public void start(Listener2 listener) {
    for (String endpoint : endpoints) {
      var url = URI.create("etcd://" + endpoint);
      String host = url.getHost().replaceAll("[\\[\\]]", "");
      try {
        addresses.put(endpoint, new InetSocketAddress(InetAddress.ofLiteral(host), url.getPort()));
      } catch (IllegalArgumentException _) {
        addresses.put(endpoint, new InetSocketAddress(host, url.getPort()));
        pollers.add(Workers.SYSTEM.named("etcd-resolver").onPlatformThread().firstAfter(RESOLVE_PERIOD)
            .repeat(RESOLVE_PERIOD, () -> pollDns(endpoint, host, url.getPort(), listener)));
      }
    }
    notifyListener(listener);
  }

  /** Does nothing, because names are resolved every second anyway. */
  @Override
  public void refresh() {}

  @Override
  public void shutdown() {
    pollers.forEach(Worker::cancel);
    pollers.clear();
  }

  /** Polls DNS: an old address may just be silent, and gRPC would resolve again only after its keep-alive fails. */
  private void pollDns(String endpoint, String host, int port, Listener2 listener) {
    List<InetAddress> found = resolve(host);
    owner.execute(() -> {
      var known = addresses.get(endpoint);
      if (!pollers.isEmpty() && !found.isEmpty() && known != null
          && (known.isUnresolved() || !found.contains(known.getAddress()))) {
        addresses.put(endpoint, new InetSocketAddress(found.getFirst(), port));
        notifyListener(listener);
      }
    });
  }

  private static List<InetAddress> resolve(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException _) {
      return List.of(); // the last address stays, because the name server may be what has failed
    }
  }

  private void notifyListener(Listener2 listener) {
    var groups = new ArrayList<EquivalentAddressGroup>();
    addresses.forEach((endpoint, address) -> groups.add(new EquivalentAddressGroup(address,
        Attributes.newBuilder().set(EquivalentAddressGroup.ATTR_AUTHORITY_OVERRIDE, endpoint).build())));
    var _ = listener.onResult2(
        ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(groups)).build());
  }

  /** Creates the resolver for this scheme; {@link EtcdChannel} registers it with gRPC. */
  static final class Provider extends NameResolverProvider {
    private static final int PRIORITY = 5;

    @Override
    protected boolean isAvailable() {
      return true;
    }

    @Override
    protected int priority() {
      return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
      return Set.of(InetSocketAddress.class);
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
      if (!SCHEME.equals(target.getScheme())) {
        return null;
      }
      return new EndpointResolver(List.of(target.getPath().substring(1).split(",")), args.getSynchronizationContext());
    }
  }
}

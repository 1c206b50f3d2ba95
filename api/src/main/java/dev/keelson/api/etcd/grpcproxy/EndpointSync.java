package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.etcd.client.MemberChannels;
import dev.keelson.api.etcd.config.RemoteSettings;
import dev.keelson.api.proto.etcd.ClusterGrpc;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.MemberListResponse;
import dev.keelson.base.Causes;
import dev.keelson.store.loop.Loop;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code --endpoints-auto-sync-interval}: replaces the endpoints by the client URLs of the voting members. */
record EndpointSync(MemberChannels channels, Duration interval, Loop loop) {
  private static final Logger LOG = LoggerFactory.getLogger(EndpointSync.class);
  private static final int TIMEOUT_SECONDS = 5;

  void start() {
    loop.post(() -> loop.after(interval, this::sync));
  }

  private void sync() {
    // Linearizable, because a member that is cut off may list members that were removed long ago.
    var request = MemberListRequest.newBuilder().setLinearizable(true).build();
    var members = Upstream.call(channels, ClusterGrpc.getMemberListMethod(), new Metadata(), request,
        CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    loop.deliver(members, (list, failure) -> {
      if (list != null) {
        use(endpoints(list));
      } else if (failure != null) {
        LOG.warn("failed to list the members, so the endpoints stay {}: {}", channels.endpoints(), Causes.of(failure));
      }
      loop.after(interval, this::sync);
    });
  }

  private void use(List<URI> endpoints) {
    if (endpoints.isEmpty()) {
      LOG.warn("no member has a client URL that this proxy can use, so the endpoints stay {}", channels.endpoints());
    } else if (!Set.copyOf(endpoints).equals(Set.copyOf(channels.endpoints()))) {
      LOG.info("the endpoints are now {}", endpoints);
      channels.setEndpoints(endpoints);
    }
  }

  /** Returns the voters' client URLs. If all configured endpoints use TLS, plain URLs are omitted. */
  private List<URI> endpoints(MemberListResponse list) {
    boolean needsTls = channels.isAlwaysSecure();
    return list.getMembersList().stream().filter(member -> !member.getIsLearner())
        .flatMap(member -> member.getClientURLsList().stream()).flatMap(url -> RemoteSettings.url(url).stream())
        .filter(url -> !needsTls || url.getScheme().equals("https")).toList();
  }
}

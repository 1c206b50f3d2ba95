package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.serving.metrics.Family;
import dev.keelson.store.loop.Loop;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * The {@code Watch} service. Each watcher begins with its own watch on a member, which checks its permissions and sends
 * its history. Once it has caught up, it moves to the shared watch for the same events (decision 0035). The watch loop
 * owns the state.
 */
final class SharedWatches {
  /** The parameters that must be equal for watchers to share a watch. */
  record Selection(WatchCreateRequest request, boolean requiresLeader) {}

  private final Channel members;
  private final Loop loop;
  private final WatcherBudget budget;
  private final Map<Selection, MemberWatch> shared = new HashMap<>();
  private final LongAdder coalescedWatchers = new LongAdder();
  private final LongAdder coalescedEvents = new LongAdder();

  SharedWatches(Channel members, Loop loop, WatcherBudget budget) {
    this.members = members;
    this.loop = loop;
    this.budget = budget;
  }

  ServerMethodDefinition<WatchRequest, WatchResponse> method() {
    return ServerMethodDefinition.create(WatchGrpc.getWatchMethod(), (call, headers) -> {
      call.sendHeaders(new Metadata());
      call.request(1);
      return new WatchSession(call, headers, this, loop, budget.newShare());
    });
  }

  /** Starts the watcher's own watch, after the revision that it has received. */
  void open(ClientWatcher watcher, Metadata headers) {
    var request = watcher.request().toBuilder().clearWatchId().clearFragment().clearStartRevision().build();
    var selection = new Selection(request, "true".equals(headers.get(Upstream.HAS_LEADER)));
    new MemberWatch(this, selection, members.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT))
        .start(watcher, Upstream.headers(headers), loop);
  }

  /** Returns the shared watch for a selection. If there is none, {@code candidate} becomes the shared watch. */
  MemberWatch share(Selection selection, MemberWatch candidate) {
    return shared.computeIfAbsent(selection, _ -> candidate);
  }

  void onClosed(Selection selection, MemberWatch watch) {
    shared.remove(selection, watch);
  }

  void countWatchers(int change) {
    coalescedWatchers.add(change);
  }

  void countEvents(long saved) {
    coalescedEvents.add(saved);
  }

  List<Family> families() {
    return List.of(
        Family.gauge("etcd_grpc_proxy_watchers_coalescing_total",
            "Number of watchers that use the watch of another one.", coalescedWatchers::sum),
        Family.counter("etcd_grpc_proxy_events_coalescing_total",
            "Events that members did not have to send again for another watcher.", coalescedEvents::sum));
  }
}

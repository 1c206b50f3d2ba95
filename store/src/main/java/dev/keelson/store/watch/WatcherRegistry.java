package dev.keelson.store.watch;

import dev.keelson.store.watch.event.EventSelection;
import dev.keelson.store.watch.event.WatchRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All streams and their watchers. Only the hub's loop calls it. */
final class WatcherRegistry {
  final RangeIndex index;
  final WatcherPlacement placement;
  private final WatchCounters counters;
  private final Map<WatchSink, ClientStream> streams = new LinkedHashMap<>();

  WatcherRegistry(RangeIndex index, WatcherPlacement placement, WatchCounters counters) {
    this.index = index;
    this.placement = placement;
    this.counters = counters;
  }

  /** Registers a watcher. The caller must then give it a state. */
  Watcher add(WatchSink sink, long watchId, WatchRequest request) {
    ClientStream stream = streams.computeIfAbsent(sink, this::open);
    var watcher = new Watcher(watchId, stream, index.join(EventSelection.of(request)), request);
    if (stream.watchers.putIfAbsent(watchId, watcher) != null) {
      throw new AssertionError("watch id " + watchId + " is in use on its stream");
    }
    counters.watchers(1);
    return watcher;
  }

  Optional<ClientStream> stream(WatchSink sink) {
    return Optional.ofNullable(streams.get(sink));
  }

  Optional<Watcher> watcher(WatchSink sink, long watchId) {
    return stream(sink).map(stream -> stream.watchers.get(watchId));
  }

  void end(Watcher watcher) {
    placement.move(watcher, new WatcherState.Transition.Gone());
    watcher.stream.watchers.remove(watcher.id);
    index.leave(watcher.group);
    counters.watchers(-1);
  }

  void cancelAsCompacted(Watcher watcher, long compactedTo) {
    end(watcher);
    watcher.stream.sink.compacted(watcher.id, compactedTo);
  }

  void close(WatchSink sink) {
    ClientStream stream = streams.remove(sink);
    if (stream != null) {
      List.copyOf(stream.watchers.values()).forEach(this::end);
      stream.close();
      counters.streams(-1);
    }
  }

  /** Lets the late watchers of all streams continue, unless their stream is full. */
  void resume() {
    streams.values().forEach(placement::resume);
  }

  /** Describes at most {@code max} watchers, those that catch up first. */
  List<WatcherList.Entry> describe(int max, long revision) {
    var lagging = streams.values().stream().flatMap(stream -> stream.watchers.values().stream())
        .filter(watcher -> watcher.state() instanceof WatcherState.CatchingUp);
    var others = streams.values().stream().flatMap(stream -> stream.watchers.values().stream())
        .filter(watcher -> !(watcher.state() instanceof WatcherState.CatchingUp));
    return Stream.concat(lagging, others).limit(max).map(watcher -> new WatcherList.Entry(
        watcher.group.selection.range(), watcher.startRevision,
        watcher.state() instanceof WatcherState.CatchingUp(var from) ? from - 1 : revision,
        watcher.stream.sink.client())).toList();
  }

  private ClientStream open(WatchSink sink) {
    counters.streams(1);
    return new ClientStream(sink);
  }
}

package dev.keelson.acceptance.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.history.Pace;
import dev.keelson.acceptance.history.Violation;
import dev.keelson.acceptance.history.Violation.Promise;
import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveResponse;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The nemesis must find faults that are there, or its silence proves nothing. */
@Tag("store")
final class PlantedFaultsIT {
  private static final long SEED = 7;

  /** Long enough for leases to end that nobody renews. */
  private static final Duration TIME = Duration.ofSeconds(8);

  /** One in so many is a lie. */
  private static final int RARE = 20;

  private final AtomicInteger count = new AtomicInteger();

  private final Map<ByteString, RangeResponse> firstReads = new ConcurrentHashMap<>();

  @Test
  void every_fault_is_found_and_told_from_the_others() {
    assertEquals(Set.of(Promise.WRITES_STAY, Promise.REGISTERS_ARE_LINEARIZABLE, Promise.TRANSACTIONS_ARE_WHOLE,
        Promise.WATCHES_ARE_WHOLE, Promise.LEASES_HOLD), broken(new FaultyProxy(this::changed, this::changedAnswers)));
  }

  @Test
  void a_missing_event_is_found() {
    assertEquals(Set.of(Promise.WATCHES_ARE_WHOLE), broken(new FaultyProxy(UnaryOperator.identity(), answer ->
        List.of(answer instanceof WatchResponse watch && watch.getEventsCount() > 0 && isTime()
            ? watch.toBuilder().clearEvents().build() : answer))));
  }

  private Object changed(Object request) {
    return switch (request) {
      // Acknowledged, and written nowhere.
      case PutRequest put when put.getKey().startsWith(utf8("w/")) && isTime() ->
          put.toBuilder().setKey(utf8("x").concat(put.getKey())).build();
      // Done by halves.
      case TxnRequest txn when isTime() -> txn.toBuilder().removeSuccess(1).build();
      // Never renewed.
      case LeaseKeepAliveRequest renewal -> renewal.toBuilder().setID(1).build();
      default -> request;
    };
  }

  private List<Object> changedAnswers(Object answer) {
    return switch (answer) {
      // Stale.
      case RangeResponse range when range.getKvsCount() == 2 -> {
        var before = firstReads.putIfAbsent(range.getKvs(0).getKey(), range);
        yield List.of(before != null && isTime() ? before : range);
      }
      // Said twice.
      case WatchResponse watch when watch.getEventsCount() > 0 && isTime() -> List.of(watch, watch);
      case LeaseKeepAliveResponse renewed -> List.of(renewed.toBuilder().setTTL(3).build());
      default -> List.of(answer);
    };
  }

  private static Set<Promise> broken(FaultyProxy proxy) {
    return Nemesis.run(Program.underTest(), SEED, Plan.quiet(TIME), proxy, Pace.UNLIMITED).stream()
        .map(Violation::promise).collect(Collectors.toCollection(TreeSet::new));
  }

  private boolean isTime() {
    return count.incrementAndGet() % RARE == 0;
  }

  private static ByteString utf8(String text) {
    return ByteString.copyFromUtf8(text);
  }
}

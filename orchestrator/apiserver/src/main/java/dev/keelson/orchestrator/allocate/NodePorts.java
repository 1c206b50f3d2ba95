package dev.keelson.orchestrator.allocate;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.RangeAllocation;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Allocates node ports: one RangeAllocation object with a bit for each port. Thread-safe. */
final class NodePorts {
  static final String KEY = "ranges/servicenodeports";

  private static final String ALLOCATED = "provided port is already allocated";
  private static final int FIRST_PLACEHOLDER = 32_769;

  private final AllocationStore ledger;
  private final PortRange range;
  private final RandomGenerator random;
  /** A fair lock that serializes this server's changes of the record, which would otherwise conflict. */
  private final ReentrantLock lock = new ReentrantLock(true);

  NodePorts(AllocationStore ledger, PortRange range, RandomGenerator random) {
    this.ledger = ledger;
    this.range = range;
    this.random = random;
  }

  PortRange range() {
    return range;
  }

  /** Allocates all ports or none; returns them in the given order. */
  List<Integer> allocate(List<RequestedPort> requested, String service, Mode mode) {
    if (requested.isEmpty()) {
      return List.of();
    }
    if (mode == Mode.DRY_RUN) {
      return placeholders(requested, service);
    }
    var taken = new ArrayList<Integer>();
    if (mode == Mode.CHECK) {
      grant(requested, service, bitmap(read()), taken);
      return taken;
    }
    change(bitmap -> {
      taken.clear();
      return grant(requested, service, bitmap, taken);
    });
    return taken;
  }

  private List<Integer> placeholders(List<RequestedPort> requested, String service) {
    var bitmap = allocated();
    var ports = new LinkedHashSet<Integer>();
    long highest = 0;
    for (var desired : requested) {
      long port = desired.any() ? (ports.isEmpty() ? FIRST_PLACEHOLDER : highest + 1) : desired.port();
      if (!ports.add((int) port) || (!desired.any() && bitmap.has(desired.port()))) {
        throw refused(desired, service, ALLOCATED);
      }
      highest = Math.max(highest, port);
    }
    return List.copyOf(ports);
  }

  void release(Collection<Integer> ports) {
    if (!ports.isEmpty()) {
      change(bitmap -> without(bitmap, ports));
    }
  }

  PortBitmap allocated() {
    return bitmap(read());
  }

  /** Allocates missing ports, and releases those that no service uses. */
  void repair(Collection<Integer> missing, Collection<Integer> leaked) {
    if (!missing.isEmpty() || !leaked.isEmpty()) {
      change(bitmap -> with(without(bitmap, leaked), missing));
    }
  }

  /**
   * Rebuilds the stored allocations if the range has changed. The new record contains the ports of all existing
   * services, so none of them is allocated again.
   *
   * @param needed is only called when the range has changed
   */
  void resetIfRangeChanged(Supplier<? extends Collection<Integer>> needed) {
    var stored = read();
    if (!hasCurrentRange(stored)) {
      stored.setRange(range.toString()).setDataText(with(PortBitmap.empty(range), needed.get()).text());
      ledger.replace(KEY, stored.tree());
    }
  }

  private PortBitmap grant(List<RequestedPort> requested, String service, PortBitmap before, List<Integer> taken) {
    // Explicitly requested ports come first, so that a random choice cannot take one of them.
    var bitmap = before;
    for (var desired : requested) {
      if (!desired.any()) {
        bitmap = grant(desired, service, bitmap);
      }
    }
    for (var desired : requested) {
      int port = desired.any() ? bitmap.findFree(random).orElseThrow(() -> full(desired)) : desired.port();
      bitmap = bitmap.with(port);
      taken.add(port);
    }
    return bitmap;
  }

  private PortBitmap grant(RequestedPort desired, String service, PortBitmap bitmap) {
    if (!range.contains(desired.port())) {
      throw refused(desired, service,
          "provided port is not in the valid range. The range of valid ports is " + range);
    }
    if (bitmap.has(desired.port())) {
      throw refused(desired, service, ALLOCATED);
    }
    return bitmap.with(desired.port());
  }

  private static Refusal refused(RequestedPort desired, String service, String why) {
    if (desired.path().isEmpty()) {
      return Refusals.internal("failed to allocate requested HealthCheck NodePort " + desired.port() + ": " + why);
    }
    return Refusals.invalid("", "Service", service,
        List.of(FieldError.invalid(desired.path(), IntNode.valueOf(desired.port()), why)));
  }

  private static Refusal full(RequestedPort desired) {
    return Refusals.internal(desired.path().isEmpty()
        ? "failed to allocate a HealthCheck NodePort 0: range is full"
        : "failed to allocate a nodePort: range is full");
  }

  private static PortBitmap without(PortBitmap bitmap, Collection<Integer> ports) {
    return ports.stream().reduce(bitmap, PortBitmap::without, (_, last) -> last);
  }

  private static PortBitmap with(PortBitmap bitmap, Collection<Integer> ports) {
    return ports.stream().filter(bitmap.range()::contains).reduce(bitmap, PortBitmap::with, (_, last) -> last);
  }

  private void change(Function<PortBitmap, PortBitmap> change) {
    lock.lock();
    try {
      for (int attempt = 0; attempt < Limits.RECORD_ATTEMPTS_MAX; attempt++) {
        if (attempt(change)) {
          return;
        }
      }
      throw Refusals.unavailable("failed to update node port allocations: too many concurrent changes; try again");
    } finally {
      lock.unlock();
    }
  }

  private boolean attempt(Function<PortBitmap, PortBitmap> change) {
    var stored = read();
    var before = bitmap(stored);
    var after = change.apply(before);
    if (after.equals(before)) {
      return true;
    }
    stored.setRange(range.toString()).setDataText(after.text());
    return stored.metadata().resourceVersion().isEmpty()
        ? ledger.create(KEY, stored.tree()) : ledger.replace(KEY, stored.tree());
  }

  private RangeAllocation read() {
    return ledger.read(KEY).map(RangeAllocation::of).orElseGet(this::blank);
  }

  private RangeAllocation blank() {
    return RangeAllocation.empty().setKind("RangeAllocation").setApiVersion("v1").setMetadata(ObjectMeta.empty())
        .setRange(range.toString()).setDataText("");
  }

  private PortBitmap bitmap(RangeAllocation record) {
    if (!hasCurrentRange(record)) {
      throw Refusals.internal("the provided range does not match the current range");
    }
    return PortBitmap.of(range, record.dataText());
  }

  private boolean hasCurrentRange(RangeAllocation record) {
    return record.range().equals(range.toString());
  }
}

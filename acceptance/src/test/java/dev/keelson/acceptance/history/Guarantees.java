package dev.keelson.acceptance.history;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.history.Violation.Promise;
import dev.keelson.api.proto.etcd.HashKVRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares what clients remember with what the members hold, all of it as it was at one revision. */
public final class Guarantees {
  private static final ByteString PREFIX = ByteString.copyFromUtf8(Writer.PREFIX);
  private static final ByteString PREFIX_END = ByteString.copyFromUtf8("w0");

  private final Cluster cluster;
  private final Load load;
  private final long revision;
  private final Findings findings;

  private Guarantees(Cluster cluster, Load load, long revision) {
    this.cluster = cluster;
    this.load = load;
    this.revision = revision;
    this.findings = load.findings();
  }

  /** Ends the load; gives what was broken during it or shows now. All members have to be there. */
  public static List<Violation> check(Cluster cluster, Load load) {
    var promises = new Guarantees(cluster, load, load.end());
    var truth = contents(cluster.member(0), promises.revision);
    promises.checkWrites(truth);
    promises.checkMembers(truth);
    promises.checkWatches(truth);
    promises.checkRegisters();
    new TreeRules(promises.findings).check(load.treeCalls());
    return promises.findings.all();
  }

  private void checkWrites(Map<String, Long> truth) {
    load.acknowledged().forEach((key, written) -> {
      if (!written.equals(truth.get(key))) {
        findings.add(Promise.WRITES_STAY,
            "%s was acknowledged at revision %d and is there at %s".formatted(key, written, truth.get(key)));
      }
    });
  }

  private void checkMembers(Map<String, Long> truth) {
    var hashes = new HashMap<String, Integer>();
    for (var member : cluster.members()) {
      var contents = contents(member, revision);
      if (!truth.equals(contents)) {
        findings.add(Promise.MEMBERS_AGREE, member.name() + " differs in " + difference(truth, contents));
      }
      hashes.put(member.name(), Load.answer(member, wire ->
          wire.maintenance().hashKV(HashKVRequest.newBuilder().setRevision(revision).build()).getHash()));
    }
    if (hashes.values().stream().distinct().count() > 1) {
      findings.add(Promise.MEMBERS_AGREE, "HashKV at revision " + revision + ": " + hashes);
    }
  }

  private void checkWatches(Map<String, Long> truth) {
    var first = seen(load.observers().getFirst());
    load.observers().forEach(observer -> {
      var events = seen(observer);
      if (!events.equals(first)) {
        int same = 0;
        while (same < Math.min(events.size(), first.size()) && events.get(same).equals(first.get(same))) {
          same++;
        }
        findings.add(Promise.WATCHES_ARE_WHOLE, "two watches saw %d and %d events, and differ after %d: %s, %s"
            .formatted(first.size(), events.size(), same, first.stream().skip(same).limit(3).toList(),
            events.stream().skip(same).limit(3).toList()));
      }
    });
    var writes = first.stream()
        .filter(seen -> seen.key().startsWith(Writer.PREFIX))
        .collect(Collectors.toMap(Observer.Seen::key, Observer.Seen::revision, (_, _) -> -1L, TreeMap::new));
    if (!writes.equals(truth)) {
      findings.add(Promise.WATCHES_ARE_WHOLE, "writes and what watches saw differ in " + difference(truth, writes));
    }
  }

  private void checkRegisters() {
    load.histories().forEach((register, calls) -> RevisionOrder.contradiction(calls).ifPresent(
        why -> findings.add(Promise.REGISTERS_ARE_LINEARIZABLE, "register " + register + ": " + why)));
  }

  private List<Observer.Seen> seen(Observer observer) {
    return observer.seen().stream().filter(event -> event.revision() <= revision).toList();
  }

  private static String difference(Map<String, Long> one, Map<String, Long> other) {
    var all = new TreeMap<>(one);
    all.putAll(other);
    return all.keySet().stream().filter(key -> !one.getOrDefault(key, 0L).equals(other.getOrDefault(key, 0L))).limit(5)
        .map(key -> "%s (%s, %s)".formatted(key, one.get(key), other.get(key))).collect(Collectors.joining(", "));
  }

  /** Every key of the writers with its revision, as this member itself has it, once it has caught up. */
  private static Map<String, Long> contents(Member member, long revision) {
    return Load.answer(member, wire -> {
      var contents = new TreeMap<String, Long>();
      // A linearizable read waits until the member has applied everything acknowledged.
      wire.kv().range(RangeRequest.newBuilder().setKey(PREFIX).build());
      wire.kv().range(RangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(PREFIX_END).setRevision(revision)
              .setKeysOnly(true).setSerializable(true).build())
          .getKvsList().forEach(kv -> contents.put(kv.getKey().toStringUtf8(), kv.getModRevision()));
      return contents;
    });
  }
}

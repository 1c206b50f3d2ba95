package dev.keelson.acceptance.history;

import dev.keelson.acceptance.history.Violation.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;

/**
 * What an index of the v2 API promises. Since it numbers all writes, the order of the calls need not be searched for.
 */
final class TreeRules {
  private final Findings findings;

  TreeRules(Findings findings) {
    this.findings = findings;
  }

  void check(List<TreeCall> calls) {
    checkNames(calls);
    checkTimes(calls);
    checkChains(calls);
  }

  /** An index is one write, and whoever reads it reads what that wrote. */
  private void checkNames(List<TreeCall> calls) {
    var writes = new HashMap<Long, TreeCall>();
    calls.stream().filter(TreeCall::writes).forEach(write -> {
      var other = writes.put(write.index(), write);
      if (other != null) {
        broken("two writes have one index", other, write);
      }
    });
    var named = new HashMap<Long, TreeCall>(writes);
    calls.stream().filter(call -> !call.writes()).forEach(read -> {
      var first = named.putIfAbsent(read.index(), read);
      if (first != null && !(first.key().equals(read.key()) && first.value().equals(read.value()))) {
        broken("one index has two contents", first, read);
      }
    });
  }

  /** What begins after something ended has seen it. */
  private void checkTimes(List<TreeCall> calls) {
    var byBegin = new ArrayList<>(calls);
    byBegin.sort(Comparator.comparingLong(TreeCall::began));
    var byEnd = new ArrayList<>(calls);
    byEnd.sort(Comparator.comparingLong(TreeCall::ended));
    var newest = new HashMap<String, TreeCall>();
    TreeCall newestOfAll = null;
    int done = 0;
    for (var call : byBegin) {
      for (; byEnd.get(done).ended() < call.began(); done++) {
        var before = byEnd.get(done);
        newest.merge(before.key(), before, TreeRules::newer);
        newestOfAll = newestOfAll == null ? before : newer(newestOfAll, before);
      }
      var known = call.writes() ? newestOfAll : newest.get(call.key());
      if (known != null && (call.writes() ? call.index() <= known.index() : call.index() < known.index())) {
        broken("an older index came later", known, call);
      }
    }
  }

  /** Each write names the one it replaced, so none that was acknowledged can be missing between two. */
  private void checkChains(List<TreeCall> calls) {
    var newest = new HashMap<String, TreeCall>();
    var writes = new TreeMap<Long, TreeCall>();
    calls.stream().filter(TreeCall::writes).forEach(write -> writes.put(write.index(), write));
    writes.values().forEach(write -> {
      var before = newest.put(write.key(), write);
      if (before != null && write.previous() < before.index()) {
        broken("a write is missing before another", before, write);
      }
    });
  }

  private static TreeCall newer(TreeCall one, TreeCall other) {
    return one.index() > other.index() ? one : other;
  }

  private void broken(String what, TreeCall one, TreeCall other) {
    findings.add(Promise.INDEXES_GROW, what + ": " + one + ", " + other);
  }
}

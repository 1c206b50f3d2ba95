package dev.keelson.bench.campaign.record;

import dev.keelson.bench.campaign.plan.Kind;

/**
 * A fault or operation as it happened. Injecting and healing take time, so each has two instants.
 *
 * @param machine 0 if the kind has none, and likewise the peer
 */
public record Span(Kind kind, int machine, int peer, long begin, long injected, long healing, long end) {
  static Span parse(String[] words) {
    return new Span(Kind.ofKeyword(words[4]), Integer.parseInt(words[5]), Integer.parseInt(words[6]),
        Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
  }

  public String line() {
    return "%d %d %d %d %s %d %d".formatted(begin, injected, healing, end, kind.keyword(), machine, peer);
  }

  public boolean overlaps(long from, long to) {
    return begin <= to && from <= end;
  }

  public String name() {
    return name(kind, machine, peer);
  }

  public static String name(Kind kind, int machine, int peer) {
    return kind.keyword() + (machine > 0 ? " m" + machine : "") + (peer > 0 ? " m" + peer : "");
  }
}

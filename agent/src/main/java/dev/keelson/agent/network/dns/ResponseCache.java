package dev.keelson.agent.network.dns;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

/** Caches the responses of upstream servers briefly, and counts their TTLs down. Thread-safe. */
final class ResponseCache {
  /** The longest time in the cache, as in CoreDNS' usual configuration. A response's TTLs may shorten it. */
  private static final long SECONDS_MAX = 30;

  /** Takes about 5 MB, at half a kilobyte per entry. */
  private static final int ENTRIES_MAX = 10_000;

  /** Larger responses are not cached: over TCP they may have 64 KB, and any pod can request thousands. */
  private static final int BYTES_MAX = 1_232;

  /** The bytes between a record's name and its TTL. */
  private static final int TYPE_AND_CLASS_BYTES = 4;

  private final InstantSource clock;
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();

  private record Entry(Message response, Instant received, long seconds) {}

  ResponseCache(InstantSource clock) {
    this.clock = clock;
  }

  Optional<Message> find(String key) {
    return entry(key).flatMap(entry -> {
      long age = Duration.between(entry.received(), clock.instant()).toSeconds();
      // Negative after the clock was set back.
      return age < 0 || age >= entry.seconds() ? Optional.empty()
          : Optional.of(age == 0 ? entry.response() : aged(entry.response(), age));
    });
  }

  private synchronized Optional<Entry> entry(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  synchronized void put(String key, Message response) {
    int code = response.getRcode();
    if ((code != Rcode.NOERROR && code != Rcode.NXDOMAIN) || response.numBytes() > BYTES_MAX) {
      return;
    }
    long seconds = Stream.of(Section.ANSWER, Section.AUTHORITY)
        .flatMap(section -> response.getSection(section).stream()).mapToLong(Record::getTTL).min().orElse(0);
    entries.remove(key);
    entries.put(key, new Entry(response, clock.instant(), Math.min(seconds, SECONDS_MAX)));
    if (entries.size() > ENTRIES_MAX) {
      entries.pollFirstEntry();
    }
  }

  private static Message aged(Message response, long seconds) {
    var copy = response.clone();
    for (int section : List.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)) {
      copy.removeAllRecords(section);
      response.getSection(section).stream().filter(record -> !(record instanceof OPTRecord))
          .forEach(record -> copy.addRecord(aged(record, seconds), section));
    }
    return copy;
  }

  /** Reduces the TTL in the wire format, because dnsjava has no public setter. */
  private static Record aged(Record record, long seconds) {
    var wire = record.toWire(Section.ANSWER);
    ByteBuffer.wrap(wire)
        .putInt(record.getName().length() + TYPE_AND_CLASS_BYTES, (int) Math.max(0, record.getTTL() - seconds));
    try {
      return Record.fromWire(wire, Section.ANSWER);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible); // The library has written these bytes.
    }
  }
}

package dev.keelson.orchestrator.history.read;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.history.ChangeRecord;
import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.ChangeRecord.Summary;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * One version of an object, as clients see it.
 *
 * @param change empty if the change that made the version is not recorded; then {@code millis} is a lower bound
 * @param next in a past state, the later change that explains best why this version is no longer current
 * @param cause the deletion that triggered this deletion
 */
record Version(ObjectName object, Summary summary, long revision, long millis, Optional<ChangeRecord> change,
    Optional<Version> next, Optional<Version> cause) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Version(ObjectName object, Summary summary, long revision, long millis, Optional<ChangeRecord> change) {
    this(object, summary, revision, millis, change, Optional.empty(), Optional.empty());
  }

  static Version of(Entry entry) {
    var change = entry.change();
    return new Version(
        entry.key().object(), change.result(), change.revision(), entry.key().millis(), Optional.of(change));
  }

  /** Describes the version that was in the store after the change {@code last}, which usually produced it. */
  static Version found(ObjectName object, Summary found, Optional<Entry> last) {
    if (last.isPresent() && isResult(found, last.get().change())) {
      return of(last.get());
    }
    long millis = Math.max(found.created() * 1000, last.map(entry -> entry.key().millis()).orElse(0L));
    return new Version(object, found, found.revision(), millis, Optional.empty());
  }

  private static boolean isResult(Summary found, ChangeRecord change) {
    return found.revision() == change.revision()
        || (change.operation() != Operation.DELETE && found.fingerprint() == change.result().fingerprint());
  }

  static String time(Instant time) {
    return TIME.format(time);
  }

  Version followedBy(Version later) {
    return new Version(object, summary, revision, millis, change, Optional.of(later), cause);
  }

  Version causedBy(Version request) {
    return new Version(object, summary, revision, millis, change, next, Optional.of(request));
  }

  ObjectNode json() {
    var json = JsonNodeFactory.instance.objectNode().put("group", object.group()).put("version", summary.version())
        .put("resource", object.resource()).put("kind", summary.kind()).put("namespace", object.namespace())
        .put("name", object.name()).put("uid", summary.uid()).put("revision", Long.toString(revision))
        .put("time", time(Instant.ofEpochMilli(millis)))
        .put("operation", change.map(recorded -> recorded.operation().name().toLowerCase(Locale.ROOT))
            .orElse("existing"));
    change.map(ChangeRecord::author).ifPresent(author -> {
      json.put("user", author.user());
      if (!author.subresource().isEmpty()) {
        json.put("subresource", author.subresource());
      }
      if (!author.manager().isEmpty()) {
        json.put("manager", author.manager());
      }
    });
    change.filter(Changes::requestsDeletion).ifPresent(_ -> json.put("deletionRequested", true));
    next.ifPresent(later -> json.set("next", later.json()));
    cause.ifPresent(request -> json.set("cause", request.json()));
    return summary.terminating() ? json.put("terminating", true) : json;
  }
}

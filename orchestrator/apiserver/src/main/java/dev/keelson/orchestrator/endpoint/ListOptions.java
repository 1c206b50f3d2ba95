package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import dev.keelson.orchestrator.cache.query.WatchQuery.Start;
import dev.keelson.orchestrator.request.Query;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Parses and validates metav1.ListOptions (apimachinery's ValidateListOptions). */
final class ListOptions {
  private static final String MATCH = "resourceVersionMatch";

  /** A watch without a timeout gets a random one between this and twice this, so that reconnects are spread out. */
  private static final int TIMEOUT_SECONDS_MIN = 1_800;

  private ListOptions() {}

  static ListQuery list(Query query) {
    var errors = new ArrayList<FieldError>();
    var version = query.text("resourceVersion");
    var match = query.text(MATCH);
    var token = query.text("continue");
    if (query.has("sendInitialEvents")) {
      errors.add(FieldError.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list"));
    }
    checkMatch(match, version, token, errors);
    throwIfInvalid(errors);
    int limit = Math.clamp(query.number("limit").orElse(0L), 0, Integer.MAX_VALUE);
    if (!token.isEmpty()) {
      if (!version.isEmpty() && !version.equals("0")) {
        throw Refusals.badRequest("specifying resource version is not allowed when using continue");
      }
      return ListQuery.next(token, limit);
    }
    return new ListQuery(readPoint(version, match, limit), limit, "");
  }

  private static void checkMatch(String match, String version, String token, List<FieldError> errors) {
    if (match.isEmpty()) {
      return;
    }
    if (version.isEmpty()) {
      errors.add(FieldError.forbidden(MATCH, "resourceVersionMatch is forbidden unless resourceVersion is provided"));
    }
    if (!token.isEmpty()) {
      errors.add(FieldError.forbidden(MATCH, "resourceVersionMatch is forbidden when continue is provided"));
    }
    if (!match.equals("Exact") && !match.equals("NotOlderThan")) {
      errors.add(FieldError.notSupported(MATCH, match, List.of("Exact", "NotOlderThan", "")));
    }
    if (match.equals("Exact") && version.equals("0")) {
      errors.add(FieldError.forbidden(MATCH,
          "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\""));
    }
  }

  private static ReadPoint readPoint(String version, String match, int limit) {
    if (version.isEmpty()) {
      return new ReadPoint.Latest();
    }
    if (version.equals("0")) {
      return new ReadPoint.Any();
    }
    long revision = revision(version);
    boolean exactly = match.equals("Exact") || (match.isEmpty() && limit > 0);
    return exactly ? new ReadPoint.Exactly(revision) : new ReadPoint.NotBefore(revision);
  }

  /** Returns the read point for a single object, where {@code resourceVersion} is a lower bound. */
  static ReadPoint get(Query query) {
    return readPoint(query.text("resourceVersion"), "NotOlderThan", 0);
  }

  static WatchQuery watch(Query query, RandomGenerator random) {
    var errors = new ArrayList<FieldError>();
    var match = query.text(MATCH);
    boolean initial = query.has("sendInitialEvents");
    if (initial && !match.equals("NotOlderThan")) {
      errors.add(FieldError.forbidden(MATCH,
          "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan"));
    }
    if (!initial && !match.isEmpty()) {
      errors.add(FieldError.forbidden(MATCH,
          "resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided"));
    }
    throwIfInvalid(errors);
    long seconds = query.number("timeoutSeconds").filter(given -> given > 0)
        .orElseGet(() -> TIMEOUT_SECONDS_MIN + (long) random.nextInt(TIMEOUT_SECONDS_MIN));
    boolean bookmarks = query.flag("allowWatchBookmarks");
    return new WatchQuery(start(query, bookmarks), Duration.ofSeconds(seconds), bookmarks);
  }

  private static Start start(Query query, boolean bookmarks) {
    var version = query.text("resourceVersion");
    if (query.flag("sendInitialEvents")) {
      return new Start.State(readPoint(version, "NotOlderThan", 0), bookmarks);
    }
    if (version.isEmpty() || version.equals("0")) {
      return new Start.State(readPoint(version, "", 0), false);
    }
    return new Start.After(revision(version));
  }

  private static long revision(String text) {
    try {
      long revision = Long.parseUnsignedLong(text);
      return revision < 0 ? Long.MAX_VALUE : revision; // beyond 2^63: no store will ever have it
    } catch (NumberFormatException _) {
      throw Refusals.invalid("meta.k8s.io", "ListOptions", "", List.of(FieldError.invalid(
          "resourceVersion", text, "strconv.ParseUint: parsing \"" + text + "\": invalid syntax")));
    }
  }

  private static void throwIfInvalid(List<FieldError> errors) {
    if (!errors.isEmpty()) {
      throw Refusals.invalid("meta.k8s.io", "ListOptions", "", errors);
    }
  }
}

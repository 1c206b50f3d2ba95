package dev.keelson.orchestrator.history.read;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.read.Timeline.Current;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Selects the changes that one request wants to undo, within the user's permissions. Throws {@code Refusal}. */
final class UndoQuery {
  static final int STEPS_MAX = 200;
  private static final int CHANGES_MAX = 1_000;

  private final HistoryQuery history;
  private final Visibility visibility;
  private final StepReader steps;

  UndoQuery(HistoryQuery history, Visibility visibility, StepReader steps) {
    this.history = history;
    this.visibility = visibility;
    this.steps = steps;
  }

  PlannedStep restore(ObjectName requested, long revision) {
    var timeline = history.timeline(requested);
    return steps.restore(timeline, history.version(timeline, revision));
  }

  /** @param revision empty for the newest change by a person */
  PlannedStep planForChange(ObjectName requested, Optional<Long> revision) {
    var timeline = history.timeline(requested);
    var chosen = timeline.entries().stream().filter(entry -> visibility.coversVersion("get", Version.of(entry)))
        .filter(entry -> revision.map(wanted -> entry.change().revision() == wanted).orElse(Changes.isByPerson(entry)))
        .max(Changes.OLDEST_FIRST).orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "the history has no change of "
            + timeline.subject() + revision.map(wanted -> " at revision " + wanted).orElse(" by a person")
            + "; list its versions, and choose the revision of a recorded change"));
    return steps.undo(timeline, List.of(chosen));
  }

  /** @param completeSince the time before which changes may be missing */
  List<PlannedStep> planForUser(String namespace, String user, long fromMillis, Supplier<Instant> completeSince) {
    var found = new Newest<Entry>(CHANGES_MAX, entry -> entry.change().revision());
    history.scanListed(namespace, fromMillis, entry -> {
      if (entry.change().author().user().equals(user) && visibility.shows(entry)) {
        found.add(entry);
      }
    });
    var chosen = found.stream().filter(visibility::shows).sorted(Changes.OLDEST_FIRST.reversed())
        .collect(Collectors.groupingBy(entry -> entry.key().object()));
    if (chosen.isEmpty() && history.isForbidden(namespace)) {
      throw new Refusal(Reason.FORBIDDEN, "you may not list any objects in the namespace " + GoQuote.quote(namespace));
    }
    requireComplete(namespace, fromMillis, completeSince.get());
    if (found.hasMore() || chosen.size() > STEPS_MAX || visibility.isExhausted()) {
      throw Refusals.badRequest("there are too many changes since that time: one undo covers at most " + CHANGES_MAX
          + " changes of " + STEPS_MAX + " objects; choose a later time");
    }
    chosen.values().forEach(entries -> entries.forEach(visibility::requireGet));
    return plan(chosen, fromMillis);
  }

  /** The history is complete for a namespace that was created after the history began. */
  private void requireComplete(String namespace, long fromMillis, Instant complete) {
    long created = visibility.creation(namespace).map(entry -> entry.key().millis()).orElse(0L);
    if (Math.max(fromMillis, created) < complete.toEpochMilli()) {
      throw Refusals.badRequest("the history is complete only since " + Version.time(complete)
          + ", so earlier changes cannot all be undone; choose that time or a later one");
    }
  }

  private List<PlannedStep> plan(Map<ObjectName, List<Entry>> chosen, long fromMillis) {
    // Read the objects before the entries, so that the entries include every change that the objects reflect.
    var current = new HashMap<ObjectName, Current>();
    chosen.keySet().forEach(object -> steps.current(object).ifPresent(now -> current.put(object, now)));
    var plan = new ArrayList<PlannedStep>();
    for (var timeline : history.timelines(chosen.keySet(), current, fromMillis)) {
      var entries = requireNonNull(chosen.get(timeline.object()));
      plan.add(timeline.object().isNamespace()
          ? PlannedStep.none(entries.stream().map(Version::of).toList(),
              "Changes of the Namespace itself are left out. Undo them one at a time.")
          : steps.undo(timeline, entries));
    }
    plan.sort(PlannedStep.ORDER);
    return PlannedStep.protectReferenced(plan);
  }
}

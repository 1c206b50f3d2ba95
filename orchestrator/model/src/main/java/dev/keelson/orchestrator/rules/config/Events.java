package dev.keelson.orchestrator.rules.config;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Validates events. Errors name the fields of the core group, in which events of both API groups are stored. */
final class Events {
  private static final int REASON_BYTES_MAX = 128;
  private static final int NOTE_BYTES_MAX = 1024;
  private static final List<String> FIXED = List.of("involvedObject", "reason", "message", "source", "firstTimestamp",
      "lastTimestamp", "count", "type", "eventTime", "action", "related", "reportingInstance");

  private Events() {}

  static void check(FieldValue event) {
    check(event, "reportingComponent");
  }

  /** Events about objects without a namespace belong in default, and those with an eventTime also in kube-system. */
  private static void check(FieldValue event, String controllerPath) {
    var space = event.at("metadata", "namespace").text();
    var about = event.at("involvedObject", "namespace");
    boolean timed = event.at("eventTime").present();
    boolean clusterWide = space.isEmpty() || space.equals("default") || (timed && space.equals("kube-system"));
    if (about.blank() ? !clusterWide : !timed && !about.is(space)) {
      about.invalid("does not match event.namespace");
    }
    if (timed) {
      var controller = event.at(controllerPath).with(event.at("reportingComponent").node());
      Values.requiredText(controller);
      Values.qualifiedName(controller);
      for (var field : List.of("reportingInstance", "action", "reason")) {
        Values.requiredText(event.at(field));
        atMost(event.at(field), REASON_BYTES_MAX);
      }
      atMost(event.at("message"), NOTE_BYTES_MAX);
    }
  }

  static void checkNew(FieldValue event) {
    check(event, "reportingController");
    series(event.at("series"));
    if (!event.at("eventTime").present()) {
      event.at("eventTime").required("");
    }
    var type = event.at("type");
    if (!type.is("Normal") && !type.is("Warning")) {
      type.invalid("", "has invalid value: " + type.text());
    }
    for (var field : List.of("firstTimestamp", "lastTimestamp", "count", "source")) {
      if (!event.at(field).blank()) {
        event.at(field).invalid("", "needs to be unset");
      }
    }
  }

  private static void series(FieldValue series) {
    if (series.present() && series.at("count").number() < 2) {
      series.at("count").invalid("", "should be at least 2");
    }
    if (series.present() && !series.at("lastObservedTime").present()) {
      series.at("lastObservedTime").required("");
    }
  }

  private static void atMost(FieldValue text, int bytesMax) {
    if (text.text().getBytes(StandardCharsets.UTF_8).length > bytesMax) {
      text.invalid("", "can have at most " + bytesMax + " characters");
    }
  }

  static void newChanged(FieldValue event, FieldValue old) {
    check(event, "reportingController");
    series(event.at("series"));
    FIXED.forEach(field -> Values.unchanged(event.at(field), old.at(field)));
    Values.unchanged(
        event.at("reportingController").with(event.at("reportingComponent").node()), old.at("reportingComponent"));
  }
}

package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.status.FieldError;
import java.util.List;

/** What is wrong with objects of a kind, a line each. Metadata that every object has is put in where it is left out. */
record RuleErrors(String group, String kind, boolean namespaced, Release release) {
  static RuleErrors namespaced(String group, String kind) {
    return new RuleErrors(group, kind, true, Release.LATEST);
  }

  static RuleErrors cluster(String group, String kind) {
    return new RuleErrors(group, kind, false, Release.LATEST);
  }

  RuleErrors in(Release other) {
    return new RuleErrors(group, kind, namespaced, other);
  }

  String created(String yaml) {
    return lines(Rules.of(release).validateCreate(rules(), namespaced, object(yaml)));
  }

  String updated(String old, String yaml) {
    return lines(Rules.of(release).validateUpdate(rules(), object(yaml), object(old)));
  }

  String status(String old, String yaml) {
    return lines(Rules.of(release).validateStatus(rules(), object(yaml), object(old)));
  }

  private KindRules<?> rules() {
    return BuiltInKind.of(group, kind).rules();
  }

  private ObjectNode object(String yaml) {
    var object = Yaml.object(yaml);
    BuiltInKind.of(group, kind).applyDefaults("v1", object);
    var metadata = object.withObject("/metadata");
    if (!metadata.has("name") && !metadata.has("generateName")) {
      metadata.put("name", "x");
    }
    if (namespaced && !metadata.has("namespace")) {
      metadata.put("namespace", "default");
    }
    return object;
  }

  private static String lines(List<FieldError> errors) {
    return String.join("\n", errors.stream().map(FieldError::text).toList());
  }
}

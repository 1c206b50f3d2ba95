package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.Names;
import java.util.List;

/** Validates API services. */
final class Extensions {
  private static final int GROUP_PRIORITY_MAX = 20_000;
  private static final int VERSION_PRIORITY_MAX = 1_000;

  private Extensions() {}

  static void service(FieldValue service) {
    var spec = service.at("spec");
    var expected = spec.at("version").text() + "." + spec.at("group").text();
    for (var field : service.exact() ? List.of("generateName", "name") : List.of("name")) {
      var name = service.at("metadata", field);
      if (!name.is(expected) && !(service.exact() && name.blank())) {
        name.invalid("must be `spec.version+\".\"+spec.group`: \"" + expected + "\"");
      }
    }
    if (!spec.at("group").blank()) {
      Values.subdomain(spec.at("group"));
    } else if (spec.exact() && !spec.at("version").is("v1")) {
      spec.at("group").required("only v1 may have an empty group and it better be legacy kube");
    }
    spec.at("version").invalid(Names.oldLabel(spec.at("version").text()));
    priority(spec.at("groupPriorityMinimum"), GROUP_PRIORITY_MAX);
    priority(spec.at("versionPriority"), VERSION_PRIORITY_MAX);
    if (!spec.at("service").present()) {
      for (var field : List.of("caBundle", "insecureSkipTLSVerify")) {
        if (!spec.at(field).blank() && !spec.at(field).is("false")) {
          spec.at(field).invalid("local APIServices may not have " + (field.equals("caBundle") ? "a " : "") + field);
        }
      }
      return;
    }
    Values.requiredText(spec.at("service", "namespace"));
    Values.requiredText(spec.at("service", "name"));
    if (spec.exact()) {
      Webhooks.port(spec.at("service", "port"));
    }
    if (spec.at("insecureSkipTLSVerify").flag() && !spec.at("caBundle").blank()) {
      spec.at("insecureSkipTLSVerify").invalid("may not be true if caBundle is present");
    }
  }

  private static void priority(FieldValue priority, int max) {
    if (priority.number() <= 0 || priority.number() > max) {
      priority.orZero().invalid("must be positive and less than " + max);
    }
  }
}

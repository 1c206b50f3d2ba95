package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apiregistration.v1.APIServiceField;
import dev.keelson.orchestrator.value.Names;
import java.util.List;

/** Validates API services. */
final class ApiServices {
  private static final int GROUP_PRIORITY_MAX = 20_000;
  private static final int VERSION_PRIORITY_MAX = 1_000;

  private ApiServices() {}

  static void service(APIServiceField service) {
    var spec = service.spec();
    var expected = spec.version().text() + "." + spec.group().text();
    var metadata = service.metadata();
    var names = service.legacyRules() ? List.of(metadata.name()) : List.of(metadata.generateName(), metadata.name());
    for (var name : names) {
      if (!name.is(expected) && !name.blank()) {
        name.invalid("must be `spec.version+\".\"+spec.group`: \"" + expected + "\"");
      }
    }
    if (!spec.group().blank()) {
      Values.subdomain(spec.group());
    } else if (!spec.legacyRules() && !spec.version().is("v1")) {
      spec.group().required("only v1 may have an empty group and it better be legacy kube");
    }
    spec.version().invalid(Names.dns1035LabelErrors(spec.version().text()));
    priority(spec.groupPriorityMinimum(), GROUP_PRIORITY_MAX);
    priority(spec.versionPriority(), VERSION_PRIORITY_MAX);
    if (!spec.service().present()) {
      forbidIfLocal(spec.caBundle(), "a caBundle");
      forbidIfLocal(spec.insecureSkipTLSVerify(), "insecureSkipTLSVerify");
      return;
    }
    Values.requiredText(spec.service().namespace());
    Values.requiredText(spec.service().name());
    if (!spec.legacyRules()) {
      Webhooks.port(spec.service().port());
    }
    if (spec.insecureSkipTLSVerify().flag() && !spec.caBundle().blank()) {
      spec.insecureSkipTLSVerify().invalid("may not be true if caBundle is present");
    }
  }

  private static void forbidIfLocal(FieldValue field, String what) {
    if (!field.blank() && !field.is("false")) {
      field.invalid("local APIServices may not have " + what);
    }
  }

  private static void priority(FieldValue priority, int max) {
    if (priority.number() <= 0 || priority.number() > max) {
      priority.orZero().invalid("must be positive and less than " + max);
    }
  }
}

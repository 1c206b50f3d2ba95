package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.WindowsSecurityContextOptionsField;
import java.util.List;

/** Validates the {@code windowsOptions} of a pod and of its containers. */
final class WindowsOptions {
  private static final int USER_CHARACTERS_MAX = 104;
  private static final String NOT_IN_USERS = "\"/\\:;|=,+*?<>@[]";

  private WindowsOptions() {}

  static void check(PodSpecField spec) {
    if (spec.legacyRules()) {
      return;
    }
    var podOptions = spec.securityContext().windowsOptions();
    credentials(podOptions);
    var containers = Containers.all(spec);
    int hostProcesses = 0;
    for (var container : containers) {
      var options = container.securityContext().windowsOptions();
      credentials(options);
      var own = options.hostProcess();
      var inherited = podOptions.hostProcess();
      if (own.present() && inherited.present() && own.flag() != inherited.flag()) {
        own.invalid("pod hostProcess value must be identical if both are specified, was " + inherited.flag());
      }
      if ((own.present() ? own : inherited).flag()) {
        hostProcesses++;
      }
    }
    if (hostProcesses > 0 && hostProcesses < containers.size()) {
      spec.invalid("", "If pod contains any hostProcess containers then all containers must be HostProcess containers");
    }
    if (hostProcesses > 0 && !spec.hostNetwork().flag()) {
      spec.hostNetwork()
          .invalid(BooleanNode.FALSE, "hostNetwork must be true if pod contains any hostProcess containers");
    }
  }

  private static void credentials(WindowsSecurityContextOptionsField options) {
    if (!options.present()) {
      return;
    }
    if (options.gmsaCredentialSpecName().present()) {
      Values.subdomain(options.gmsaCredentialSpecName());
    }
    for (var field : List.of(options.gmsaCredentialSpec(), options.runAsUserName())) {
      if (field.present() && field.blank()) {
        field.invalid(field.fieldName() + " cannot be an empty string");
      }
    }
    user(options.runAsUserName());
  }

  /** Checks the user in {@code [DOMAIN\]USER}. */
  private static void user(FieldValue name) {
    var user = name.text().substring(name.text().indexOf('\\') + 1);
    if (user.length() > USER_CHARACTERS_MAX) {
      name.invalid("runAsUserName's User length must not be longer than " + USER_CHARACTERS_MAX + " characters");
    }
    if (user.matches("[. ]+")) {
      name.invalid("runAsUserName's User cannot contain only periods or spaces");
    }
    if (user.chars().anyMatch(character -> NOT_IN_USERS.indexOf(character) >= 0)) {
      name.invalid("runAsUserName's User cannot contain the following characters: " + NOT_IN_USERS);
    }
  }
}

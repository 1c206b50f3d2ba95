package dev.keelson.orchestrator.rules.storage;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates storage classes, and the objects of CSI drivers. */
final class StorageClasses {
  private static final int PARAMETERS_MAX = 512;
  private static final int UPDATE_PERIOD_SECONDS_MIN = 10;
  private static final Set<String> FS_GROUP_POLICIES = Set.of("File", "None", "ReadWriteOnceWithFSType");

  private StorageClasses() {}

  static void check(FieldValue storageClass) {
    var provisioner = storageClass.at("provisioner");
    if (provisioner.blank()) {
      provisioner.required("");
    } else {
      Values.qualifiedName(provisioner);
    }
    if (storageClass.at("parameters").size() > PARAMETERS_MAX) {
      storageClass.at("parameters").tooLong(PARAMETERS_MAX);
    }
    Values.supported(storageClass.at("reclaimPolicy"), Set.of("Delete", "Retain"));
    Values.oneOf(storageClass.at("volumeBindingMode"), Set.of("Immediate", "WaitForFirstConsumer"));
  }

  static void changed(FieldValue storageClass, FieldValue old) {
    for (var field : List.of("parameters", "provisioner", "reclaimPolicy")) {
      if (!SemanticEquality.same(storageClass.at(field).node(), old.at(field).node())) {
        storageClass.at(field).forbidden("updates to " + field + " are forbidden.");
      }
    }
    Values.unchanged(storageClass.at("volumeBindingMode"), old.at("volumeBindingMode"));
  }

  static void attachment(FieldValue attachment) {
    var spec = attachment.at("spec");
    driverName(spec.at("attacher"));
    Values.requiredText(spec.at("nodeName"));
    var sources = List.of("inlineVolumeSpec", "persistentVolumeName").stream()
        .filter(field -> spec.at("source", field).present()).count();
    if (sources == 0) {
      spec.at("source").required("must specify exactly one of inlineVolumeSpec and persistentVolumeName");
    } else if (sources > 1) {
      spec.at("source").forbidden("must specify exactly one of inlineVolumeSpec and persistentVolumeName");
    }
  }

  private static void driverName(FieldValue name) {
    if (name.blank()) {
      name.required("");
    } else {
      Values.subdomain(name);
    }
  }

  static void driver(FieldValue driver) {
    var spec = driver.at("spec");
    for (var field : List.of("attachRequired", "podInfoOnMount", "storageCapacity")) {
      if (!spec.at(field).present()) {
        spec.at(field).required("");
      }
    }
    Values.supportedIfPresent(spec.at("fsGroupPolicy"), FS_GROUP_POLICIES);
    spec.at("volumeLifecycleModes").items()
        .forEach(mode -> Values.supported(mode, Set.of("Ephemeral", "Persistent")));
    newerDriverFields(spec);
  }

  private static void newerDriverFields(FieldValue spec) {
    var period = spec.at("nodeAllocatableUpdatePeriodSeconds");
    if (spec.enabled(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT) && period.present()
        && period.number() < UPDATE_PERIOD_SECONDS_MIN) {
      period.invalid("must be greater than or equal to " + UPDATE_PERIOD_SECONDS_MIN + " seconds");
    }
    var inSecrets = spec.at("serviceAccountTokenInSecrets");
    if (spec.enabled(Feature.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS) && inSecrets.present()
        && spec.at("tokenRequests").blank()) {
      inSecrets.invalid("serviceAccountTokenInSecrets is set but no tokenRequests are specified");
    }
  }

  static void node(FieldValue node) {
    var names = new HashSet<String>();
    for (var driver : node.at("spec", "drivers").items()) {
      driverName(driver.at("name"));
      Values.requiredText(driver.at("nodeID"));
      if (!names.add(driver.at("name").text())) {
        driver.at("name").duplicate();
      }
    }
  }

  static void capacity(FieldValue capacity) {
    Values.requiredText(capacity.at("storageClassName"));
  }
}

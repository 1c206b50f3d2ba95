package dev.keelson.orchestrator.rules.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.DriverNames;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.TopologySelectorTermField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSIDriverField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSIDriverSpecField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSINodeDriverField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSINodeField;
import dev.keelson.orchestrator.rules.fields.storage.v1.CSIStorageCapacityField;
import dev.keelson.orchestrator.rules.fields.storage.v1.StorageClassField;
import dev.keelson.orchestrator.rules.fields.storage.v1.TokenRequestField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Validates storage classes, and the objects of CSI drivers. */
final class StorageClasses {
  private static final int PARAMETERS_MAX = 512;
  private static final int UPDATE_PERIOD_SECONDS_MIN = 10;
  private static final Set<String> FS_GROUP_POLICIES = Set.of("File", "None", "ReadWriteOnceWithFSType");

  private StorageClasses() {}

  static void check(StorageClassField storageClass) {
    provisioner(storageClass.provisioner());
    if (storageClass.parameters().size() > PARAMETERS_MAX) {
      storageClass.parameters().tooLong(PARAMETERS_MAX);
    }
    Values.supported(storageClass.reclaimPolicy(), Set.of("Delete", "Retain"));
    var mode = storageClass.volumeBindingMode();
    if (mode.present()) {
      Values.supported(mode, Set.of("Immediate", "WaitForFirstConsumer"));
    } else {
      mode.required("");
    }
    if (!storageClass.legacyRules()) {
      if (storageClass.parameters().key("").present()) {
        storageClass.parameters().invalid("", "field can not be empty.");
      }
      topologies(storageClass.allowedTopologies());
    }
  }

  /** Checks a provisioner, or the driver of a VolumeAttributesClass. */
  static void provisioner(FieldValue provisioner) {
    Values.required(provisioner,
        name -> Values.qualifiedName(name.with(TextNode.valueOf(name.text().toLowerCase(Locale.ROOT)))));
  }

  private static void topologies(ListField<TopologySelectorTermField> terms) {
    var seen = new HashSet<Map<String, Set<String>>>();
    for (var term : terms) {
      var valuesByKey = new HashMap<String, Set<String>>();
      for (var requirement : term.matchLabelExpressions()) {
        Values.requiredText(requirement.values());
        Values.unique(requirement.values());
        Values.qualifiedName(requirement.key());
        if (valuesByKey.put(requirement.key().text(), Set.copyOf(Values.texts(requirement.values()))) != null) {
          requirement.key().duplicate();
        }
      }
      if (!seen.add(valuesByKey) || valuesByKey.isEmpty()) {
        term.matchLabelExpressions().duplicate(TextNode.valueOf(""));
      }
    }
  }

  static void validateUpdate(StorageClassField storageClass, StorageClassField old) {
    forbidUpdates(old, storageClass.parameters(), storageClass.provisioner(), storageClass.reclaimPolicy());
    Values.unchanged(storageClass.volumeBindingMode(), old.volumeBindingMode());
  }

  static void forbidUpdates(FieldValue old, FieldValue... fields) {
    for (var field : fields) {
      if (!SemanticEquality.same(field.node(), field.in(old).node()) || Values.keysChanged(field, field.in(old))) {
        field.forbidden("updates to " + field.fieldName() + " are forbidden.");
      }
    }
  }

  static void driver(CSIDriverField driver) {
    var spec = driver.spec();
    for (var field : List.of(spec.attachRequired(), spec.podInfoOnMount(), spec.storageCapacity())) {
      if (!field.present()) {
        field.required("");
      }
    }
    Values.supportedIfPresent(spec.fsGroupPolicy(), FS_GROUP_POLICIES);
    var modes = spec.volumeLifecycleModes();
    modes.forEach(mode -> Values.supported(mode.shownAs(modes), List.of("Persistent", "Ephemeral")));
    gatedDriverFields(spec);
    if (!spec.legacyRules()) {
      tokenRequests(spec.tokenRequests());
    }
  }

  private static void tokenRequests(ListField<TokenRequestField> requests) {
    var audiences = new HashSet<String>();
    for (var request : requests) {
      var seconds = request.expirationSeconds();
      if (!audiences.add(request.audience().text())) {
        request.audience().duplicate();
      } else if (seconds.present() && seconds.number() < Duration.ofMinutes(10).toSeconds()) {
        seconds.invalid("may not specify a duration less than 10 minutes");
      } else if (seconds.number() > 1L << 32) {
        seconds.invalid("may not specify a duration larger than 2^32 seconds");
      }
    }
  }

  static void validateDriverUpdate(CSIDriverField driver, CSIDriverField old) {
    var spec = driver.spec();
    Values.unchanged(spec.attachRequired().shownAs(spec.pseudoField("attachedRequired")), old.spec().attachRequired());
    Values.unchanged(spec.volumeLifecycleModes(), old.spec().volumeLifecycleModes());
  }

  private static void gatedDriverFields(CSIDriverSpecField spec) {
    var period = spec.nodeAllocatableUpdatePeriodSeconds();
    if (spec.enabled(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT) && period.present()
        && period.number() < UPDATE_PERIOD_SECONDS_MIN) {
      period.invalid("must be greater than or equal to " + UPDATE_PERIOD_SECONDS_MIN + " seconds");
    }
    var inSecrets = spec.serviceAccountTokenInSecrets();
    if (spec.enabled(Feature.CSI_SERVICE_ACCOUNT_TOKEN_SECRETS) && inSecrets.present()
        && spec.tokenRequests().blank()) {
      inSecrets.invalid("serviceAccountTokenInSecrets is set but no tokenRequests are specified");
    }
  }

  static void node(CSINodeField node) {
    var names = new HashSet<String>();
    for (var driver : node.spec().drivers()) {
      DriverNames.check(driver.name());
      Values.requiredText(driver.nodeID());
      if (!names.add(driver.name().text())) {
        driver.name().duplicate();
      }
      if (!node.legacyRules()) {
        Values.notNegative(driver.allocatable().count());
        var keys = new HashSet<String>();
        for (var key : driver.topologyKeys()) {
          Values.qualifiedName(key.shownAs(driver));
          if (!keys.add(key.text())) {
            key.shownAs(driver).duplicate();
          }
        }
      }
    }
  }

  /** Allows adding and removing drivers, but not changing them. */
  static void validateNodeUpdate(CSINodeField node, CSINodeField old) {
    if (node.legacyRules()) {
      return;
    }
    var stored = new HashMap<String, JsonNode>();
    old.spec().drivers().forEach(driver -> stored.put(driver.name().text(), immutablePart(driver)));
    var drivers = node.spec().drivers();
    for (var driver : drivers) {
      var before = stored.get(driver.name().text());
      if (before != null && !driver.with(immutablePart(driver)).sameAs(driver.with(before))) {
        drivers.invalid(driver.node(), Values.IMMUTABLE);
      }
    }
  }

  private static JsonNode immutablePart(CSINodeDriverField driver) {
    return driver.enabled(Feature.MUTABLE_CSI_NODE_ALLOCATABLE_COUNT) && driver.view().isPresent()
        ? driver.view().copy().removeAllocatable().json() : driver.node();
  }

  static void capacity(CSIStorageCapacityField capacity) {
    if (capacity.legacyRules()) {
      Values.requiredText(capacity.storageClassName());
    } else {
      LabelSelectors.check(capacity.nodeTopology());
      Values.subdomain(capacity.storageClassName());
      Amounts.amount("storage", capacity.capacity());
    }
  }
}

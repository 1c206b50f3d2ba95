package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;
import java.util.stream.Stream;

/** Validates the formats in volume sources of network storage, beyond their required fields. */
final class InTreeVolumes {
  private static final String REGISTRY = "must be a host:port pair or multiple pairs separated by commas";

  private InTreeVolumes() {}

  static void check(String type, FieldValue source) {
    if (!source.exact()) {
      return;
    }
    switch (type) {
      case "nfs" -> {
        if (!source.at("path").text().startsWith("/")) {
          source.at("path").invalid("must be an absolute path");
        }
      }
      case "iscsi" -> {
        var name = source.at("iqn");
        if (!name.blank() && Stream.of("iqn", "eui", "naa").noneMatch(name.text()::startsWith)) {
          name.invalid("must be valid format starting with iqn, eui, or naa");
        }
      }
      case "quobyte" -> {
        var registry = source.at("registry");
        if (registry.blank()) {
          registry.required(REGISTRY);
        } else if (!registry.text().contains(":")) {
          registry.invalid(REGISTRY);
        }
      }
      case "fc" -> fibreChannel(source);
      case "flocker" -> {
        if (source.at("datasetName").blank() && source.at("datasetUUID").blank()) {
          source.required("one of datasetName and datasetUUID is required");
        }
      }
      case "photonPersistentDisk" -> Values.requiredText(source.at("pdID"));
      case "azureDisk" -> azureDisk(source);
      case "cinder" -> {
        if (source.at("secretRef").present()) {
          Values.requiredText(source.at("secretRef", "name"));
        }
      }
      case "storageos" -> {
        Values.requiredText(source.at("volumeName"));
        Stream.of("volumeName", "volumeNamespace").map(source::at).filter(name -> !name.blank()).forEach(Values::label);
      }
      case "gitRepo" -> Values.requiredText(source.at("repository"));
      default -> { }
    }
  }

  private static void fibreChannel(FieldValue source) {
    var targets = source.at("targetWWNs");
    if (targets.blank() && source.at("wwids").blank()) {
      targets.required("must specify either targetWWNs or wwids, but not both");
    } else if (!targets.blank() && !source.at("wwids").blank()) {
      targets.invalid("targetWWNs and wwids can not be specified simultaneously");
    }
    if (!targets.blank() && !source.at("lun").present()) {
      source.at("lun").required("lun is required if targetWWNs is specified");
    }
  }

  private static void azureDisk(FieldValue source) {
    Values.supportedIfPresent(source.at("cachingMode"), List.of("None", "ReadOnly", "ReadWrite"));
    Values.supportedIfPresent(source.at("kind"), List.of("Dedicated", "Managed", "Shared"));
    var uri = source.at("diskURI");
    boolean managed = source.at("kind").is("Managed");
    if (!uri.text().startsWith(managed ? "/subscriptions/" : "https://")) {
      uri.unsupported(List.of(managed
          ? "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}"
          : "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"));
    }
  }
}

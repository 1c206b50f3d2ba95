package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.stream.Stream;

/** Validates the formats in volume sources of network storage, beyond their required fields. */
final class InTreeVolumes {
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
        if (!registry.blank() && !registry.text().contains(":")) {
          registry.invalid("must be a host:port pair or multiple pairs separated by commas");
        }
      }
      case "fc" -> {
        if (source.at("targetWWNs").blank() && source.at("wwids").blank()) {
          source.at("targetWWNs").required("must specify either targetWWNs or wwids, but not both");
        }
      }
      case "storageos" -> Values.requiredText(source.at("volumeName"));
      case "gitRepo" -> Values.requiredText(source.at("repository"));
      default -> { }
    }
  }
}

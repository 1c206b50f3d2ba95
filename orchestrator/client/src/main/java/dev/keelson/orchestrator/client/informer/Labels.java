package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.Map;

/** Matches the labels of objects with the selectors of Services. */
final class Labels {
  private Labels() {}

  static Map<String, String> of(ObjectNode object) {
    return ApiObject.of(object).metadata().labels();
  }

  static Map<String, String> selector(ObjectNode service) {
    return Service.of(service).spec().selector();
  }

  static boolean selects(ObjectNode service, Map<String, String> labels) {
    var selector = selector(service);
    return !selector.isEmpty() && LabelSelector.ofLabels(selector).matches(labels);
  }
}

package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The complete result of a list.
 *
 * @param items each with its apiVersion and kind
 * @param resourceVersion the version of the list, from which a watch continues
 */
public record ListResult(List<ObjectNode> items, String resourceVersion) {
  public ListResult {
    items = List.copyOf(items);
  }
}

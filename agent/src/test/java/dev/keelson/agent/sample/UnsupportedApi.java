package dev.keelson.agent.sample;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;

/** Fails every request. Tests override the ones that they expect. */
public class UnsupportedApi implements ApiClient {
  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode read(String path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    throw new UnsupportedOperationException();
  }
}

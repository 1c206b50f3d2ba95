package dev.keelson.orchestrator.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.serving.http.HttpCall;

/** A request from this process. Its client takes trees, so a response need not be encoded and parsed again. */
public interface InProcessCall extends HttpCall {
  /** Responds with a tree, which neither the client nor the server may change afterwards. */
  void respond(int code, ObjectNode document);

  /** Whether a list may consist of the cache's frozen trees, which lack their managedFields. */
  boolean takesSharedTrees();

  /** Responds to a watch. The client reads the changes on its own thread, and closes them. */
  void respond(ChangeStream changes);
}

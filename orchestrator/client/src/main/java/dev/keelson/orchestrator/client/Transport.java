package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import java.io.InputStream;
import java.util.Optional;

/** Sends requests to an API server. Thread-safe; calls block. */
public interface Transport {
  final class Request {
    private static final byte[] EMPTY = new byte[0];

    private final String method;
    private final String target;
    private final String contentType;
    private final byte[] body;
    private final boolean takesSharedTrees;

    /**
     * Creates a request. The body is not copied.
     *
     * @param target the path and query
     * @param contentType empty if there is no body
     */
    public Request(String method, String target, String contentType, byte[] body) {
      this(method, target, contentType, body, false);
    }

    private Request(String method, String target, String contentType, byte[] body, boolean takesSharedTrees) {
      this.takesSharedTrees = takesSharedTrees;
      this.method = method;
      this.target = target;
      this.contentType = contentType;
      this.body = body;
    }

    static Request get(String target) {
      return new Request("GET", target, "", EMPTY);
    }

    static Request getShared(String target) {
      return new Request("GET", target, "", EMPTY, true);
    }

    /** Whether a server in this process may list the frozen trees of its cache, without their managedFields. */
    public boolean takesSharedTrees() {
      return takesSharedTrees;
    }

    public String method() {
      return method;
    }

    public String target() {
      return target;
    }

    public String contentType() {
      return contentType;
    }

    public byte[] body() {
      return body;
    }
  }

  final class Response {
    private final int status;
    private final byte[] body;
    private final Optional<ObjectNode> document;

    public Response(int status, byte[] body) {
      this.status = status;
      this.body = body;
      this.document = Optional.empty();
    }

    /** Wraps the response of a server in this process, which still owns the document. */
    public Response(int status, ObjectNode document) {
      this.status = status;
      this.body = Request.EMPTY;
      this.document = Optional.of(document);
    }

    public int status() {
      return status;
    }

    public byte[] body() {
      return document.map(JsonText::compact).orElse(body);
    }

    /** Returns the body if it is available as a tree, which must not be modified. */
    Optional<ObjectNode> document() {
      return document;
    }
  }

  /**
   * A response that is read as it arrives.
   *
   * @param body closing it cancels the request
   * @param changes replaces the body if a server in this process passes watch events without encoding them
   */
  record StreamingResponse(int status, InputStream body, Optional<ChangeStream> changes) {
    public StreamingResponse(int status, InputStream body) {
      this(status, body, Optional.empty());
    }
  }

  /** Sends a request and reads the whole response. Throws {@link Unreachable} if there is none. */
  Response send(Request request);

  /** Opens a streaming request, or throws {@link Unreachable}. Later reads fail with an IOException. */
  StreamingResponse open(Request request);
}

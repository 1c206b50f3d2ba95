package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import java.io.InputStream;
import java.util.Optional;

/** Sends requests to an API server. Callers block; any number of them. */
public interface Transport {
  /** One request. */
  final class Request {
    private static final byte[] EMPTY = new byte[0];

    private final String method;
    private final String target;
    private final String contentType;
    private final byte[] body;
    private final boolean takesSharedTrees;

    /**
     * A request with a body, which it takes over.
     *
     * @param target path and query
     * @param contentType of the body; empty for none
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

  /** An answer that was read to its end. */
  final class Answer {
    private final int status;
    private final byte[] body;
    private final Optional<ObjectNode> document;

    public Answer(int status, byte[] body) {
      this.status = status;
      this.body = body;
      this.document = Optional.empty();
    }

    /** Of a server in this process, which still owns the document. */
    public Answer(int status, ObjectNode document) {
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

    /** The body, if it is at hand as a tree. For reading only. */
    Optional<ObjectNode> document() {
      return document;
    }
  }

  /**
   * A response that is read as it arrives.
   *
   * @param body closing it cancels the request
   * @param changes in place of the body, for a watch that a server in this process has not encoded
   */
  record Flow(int status, InputStream body, Optional<ChangeStream> changes) {
    public Flow(int status, InputStream body) {
      this(status, body, Optional.empty());
    }
  }

  /** Throws {@link Unreachable}. */
  Answer send(Request request);

  /** Throws {@link Unreachable}; the flow's reads then throw IOException. */
  Flow open(Request request);
}

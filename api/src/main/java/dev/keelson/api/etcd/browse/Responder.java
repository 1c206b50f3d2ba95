package dev.keelson.api.etcd.browse;

import dev.keelson.serving.http.AnswerStream;

/**
 * Sends the response of a route. One of the methods is called once, on a thread of the member; it must neither block
 * nor throw.
 */
public interface Responder {
  void respond(int status, String contentType, byte[] body);

  /** The body follows in pieces, possibly without end. */
  AnswerStream begin(int status, String contentType);
}

package dev.keelson.api.etcd.browse;

import dev.keelson.serving.http.ResponseStream;

/** Sends a route's response. One method is called once, on a thread of the member; it must not block or throw. */
public interface Responder {
  void respond(int status, String contentType, byte[] body);

  /** The body follows in chunks, possibly without end. */
  ResponseStream begin(int status, String contentType);
}

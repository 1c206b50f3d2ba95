package dev.keelson.etcdctl.http2;

import java.io.IOException;

/** The server violated the protocol, so the connection cannot be used any more. */
final class Http2Exception extends IOException {
  private final ErrorCode code;

  Http2Exception(ErrorCode code, String text) {
    super(text);
    this.code = code;
  }

  ErrorCode code() {
    return code;
  }
}

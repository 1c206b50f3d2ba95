package dev.keelson.api.etcd.gateway;

import dev.keelson.base.GoJson;
import io.grpc.Status;

/** The body of an error. Older and newer clients of the gateway look for different fields, so it contains both. */
public final class ErrorBody {
  private ErrorBody() {}

  /** Returns the body for a call that failed before its first response. */
  public static byte[] unary(Status status) {
    return new GoJson().openObject()
        .name("error").text(text(status))
        .name("message").text(text(status))
        .name("code").number(status.getCode().value())
        .closeObject().bytes();
  }

  /** Returns the line that ends a failed stream. */
  static byte[] streamEnd(Status status) {
    return new GoJson().openObject().name("error").openObject()
        .name("grpc_code").number(status.getCode().value())
        .name("http_code").number(httpStatus(status))
        .name("message").text(text(status))
        .name("code").number(status.getCode().value())
        .closeObject().closeObject().line();
  }

  private static String text(Status status) {
    String description = status.getDescription();
    return description == null ? "" : description;
  }

  public static int httpStatus(Status status) {
    return switch (status.getCode()) {
      case OK -> 200;
      case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, ABORTED -> 409;
      case RESOURCE_EXHAUSTED -> 429;
      case CANCELLED -> 499;
      case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
    };
  }
}

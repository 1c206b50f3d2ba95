package dev.keelson.base;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats gRPC errors as grpc-go does: {@code rpc error: code = NotFound desc = no such image}. */
public final class GoRpcError {
  private GoRpcError() {}

  /** Formats an error whose code is in upper case, such as {@code NOT_FOUND}. */
  public static String text(String code, String description) {
    return "rpc error: code = " + name(code) + " desc = " + description;
  }

  /** Converts a code such as {@code NOT_FOUND} to Go's {@code NotFound}. */
  public static String name(String code) {
    return code.equals("CANCELLED") ? "Canceled" : Arrays.stream(code.split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT)).collect(Collectors.joining());
  }
}

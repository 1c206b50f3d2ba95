package dev.keelson.base;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** Errors of gRPC as Go's library prints them: {@code rpc error: code = NotFound desc = no such image}. */
public final class GoRpcError {
  private GoRpcError() {}

  /**
   * The text of one.
   *
   * @param code as other languages name it: {@code NOT_FOUND}
   */
  public static String text(String code, String description) {
    return "rpc error: code = " + name(code) + " desc = " + description;
  }

  /** Go's name of an error code. */
  public static String name(String code) {
    return code.equals("CANCELLED") ? "Canceled" : Arrays.stream(code.split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT)).collect(Collectors.joining());
  }
}

package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class GoRpcErrorTest {
  @Test
  void codes_have_their_names_in_go() {
    assertEquals("rpc error: code = NotFound desc = no such image", GoRpcError.text("NOT_FOUND", "no such image"));
    assertEquals("rpc error: code = Canceled desc = ", GoRpcError.text("CANCELLED", ""));
  }
}

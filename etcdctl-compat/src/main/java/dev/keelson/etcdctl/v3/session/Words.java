package dev.keelson.etcdctl.v3.session;

import com.google.protobuf.ByteString;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.base.Octets;
import dev.keelson.etcdctl.go.GoNumber;
import dev.keelson.etcdctl.terminal.Failure;

/** Converts between arguments and keys, values and member ids. */
public final class Words {
  private Words() {}

  /** Returns the exact bytes of an argument, even if they are not valid UTF-8. */
  public static ByteString bytes(String text) {
    return ByteString.copyFrom(Octets.of(text));
  }

  /** Converts bytes to text for output, without loss. */
  public static String text(ByteString bytes) {
    return Octets.text(bytes.toByteArray());
  }

  /** Parses a hexadecimal member ID. */
  public static long parseMemberId(String text) {
    try {
      return GoNumber.parseUnsigned(text, 16);
    } catch (GoSyntaxException invalid) {
      throw Failure.badArguments("bad member ID arg (" + invalid.text() + "), expecting ID in Hex");
    }
  }
}

package dev.keelson.etcdctl.v3.session;

import com.google.protobuf.ByteString;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.base.Octets;
import dev.keelson.etcdctl.go.GoNumber;
import dev.keelson.etcdctl.terminal.Failure;

/** Converts between arguments and keys, values and member ids. */
public final class Words {
  private Words() {}

  /** A key or a value, to the octet. */
  public static ByteString bytes(String text) {
    return ByteString.copyFrom(Octets.of(text));
  }

  /** The other way, for output. */
  public static String text(ByteString bytes) {
    return Octets.text(bytes.toByteArray());
  }

  /** The id of a member, as hexadecimal digits. */
  public static long member(String text) {
    try {
      return GoNumber.parseUnsigned(text, 16);
    } catch (GoSyntaxException wrong) {
      throw Failure.badArguments("bad member ID arg (" + wrong.text() + "), expecting ID in Hex");
    }
  }
}

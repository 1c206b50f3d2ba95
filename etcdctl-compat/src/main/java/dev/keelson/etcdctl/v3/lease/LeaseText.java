package dev.keelson.etcdctl.v3.lease;

import com.google.protobuf.Message;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.base.GoJson;
import dev.keelson.etcdctl.v3.report.MessageJson;

/** Formats that the reports of leases share. */
public final class LeaseText {
  private static final int DIGITS = 16;

  private LeaseText() {}

  /** Formats like Go's {@code %016x}, including the sign of a negative ID. */
  public static String id(long lease) {
    var digits = Long.toHexString(Math.abs(lease));
    var sign = lease < 0 ? "-" : "";
    return sign + "0".repeat(Math.max(0, DIGITS - digits.length() - sign.length())) + digits;
  }

  /** Opens a JSON object with the header's fields inline, because the Go client's structs embed the header. */
  static GoJson open(GoJson json, ResponseHeader header) {
    return MessageJson.fields(json.openObject(), header);
  }

  /** Returns the header, which is all that etcdctl prints of a lease response in the protobuf format. */
  static Message protobuf(ResponseHeader header) {
    return header;
  }
}

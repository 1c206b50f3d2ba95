package dev.keelson.etcdctl.v3.report;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.mvcc.KeyValue;
import dev.keelson.base.GoQuote;
import dev.keelson.etcdctl.terminal.Output;

/** Writes the format {@code fields}, with one field per line. */
public final class Fields {
  private final Output out;

  Fields(Output out) {
    this.out = out;
  }

  public Fields header(ResponseHeader header) {
    return raw("ClusterID", Long.toUnsignedString(header.getClusterId()))
        .raw("MemberID", Long.toUnsignedString(header.getMemberId()))
        .number("Revision", header.getRevision())
        .raw("RaftTerm", Long.toUnsignedString(header.getRaftTerm()));
  }

  /** {@code prefix} distinguishes previous values from new ones. */
  public Fields keyValue(String prefix, KeyValue pair) {
    return quoted(prefix + "Key", pair.getKey())
        .number(prefix + "CreateRevision", pair.getCreateRevision())
        .number(prefix + "ModRevision", pair.getModRevision())
        .number(prefix + "Version", pair.getVersion())
        .quoted(prefix + "Value", pair.getValue())
        .number(prefix + "Lease", pair.getLease());
  }

  public Fields number(String name, long value) {
    return raw(name, Long.toString(value));
  }

  public Fields bool(String name, boolean value) {
    return raw(name, Boolean.toString(value));
  }

  public Fields quoted(String name, ByteString value) {
    return raw(name, GoQuote.quote(value.toByteArray()));
  }

  public Fields quoted(String name, String value) {
    return raw(name, GoQuote.quote(value));
  }

  public Fields raw(String name, String value) {
    out.println("\"" + name + "\" : " + value);
    return this;
  }

  /** Prints the empty line between the items of a list. */
  public Fields blankLine() {
    out.print("\n");
    return this;
  }
}

package dev.keelson.api.etcd.answer;

import dev.keelson.api.proto.etcd.ResponseHeader;
import java.util.function.LongSupplier;

/** Creates the response headers of this member. {@code term} is called for each header, so it must be cheap. */
public record Headers(long clusterId, long memberId, LongSupplier term) {
  /** Returns a full header, which most responses have. */
  public ResponseHeader at(long revision) {
    return ResponseHeader.newBuilder()
        .setClusterId(clusterId)
        .setMemberId(memberId)
        .setRevision(revision)
        .setRaftTerm(term.getAsLong())
        .build();
  }

  /** Returns a header without a revision, for membership responses. */
  public ResponseHeader plain() {
    return at(0);
  }

  /** Returns a header with only the revision, for responses nested in a transaction's response. */
  public static ResponseHeader nested(long revision) {
    return ResponseHeader.newBuilder().setRevision(revision).build();
  }
}

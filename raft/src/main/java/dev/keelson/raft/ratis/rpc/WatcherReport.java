package dev.keelson.raft.ratis.rpc;

import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/** Reports to the leader whether a follower has watchers, for {@link CommitNotices}. Thread-safe. */
public final class WatcherReport {
  /** Marks a response of a member without watchers. Ratis has no field 100, and earlier releases ignore it. */
  private static final int UNWATCHED_FIELD = 100;
  private static final UnknownFieldSet UNWATCHED = UnknownFieldSet.newBuilder()
      .addField(UNWATCHED_FIELD, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
      .build();

  private volatile BooleanSupplier watched = () -> false;

  public void readFrom(BooleanSupplier anyWatchers) {
    watched = anyWatchers;
  }

  AppendEntriesReplyProto addTo(AppendEntriesReplyProto reply) {
    return watched.getAsBoolean() ? reply : reply.toBuilder().setUnknownFields(UNWATCHED).build();
  }

  static boolean isUnwatched(AppendEntriesReplyProto reply) {
    return reply.getUnknownFields().hasField(UNWATCHED_FIELD);
  }
}

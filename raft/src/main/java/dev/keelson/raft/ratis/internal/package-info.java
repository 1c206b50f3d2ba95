/**
 * Replaces private parts of Ratis' server that cost a thread switch or a system call for every entry, or that can lose
 * data or the leadership.
 *
 * <p>Start at {@link dev.keelson.raft.ratis.internal.RatisInternals}, which has all the reflection. {@link
 * dev.keelson.raft.ratis.internal.ApplyLoop} runs on Ratis' applying thread, and {@link
 * dev.keelson.raft.ratis.internal.SegmentChannel} on its log worker.
 *
 * <p>Must not know: other members, the state machine, what an entry contains.
 */
@NullMarked
package dev.keelson.raft.ratis.internal;

import org.jspecify.annotations.NullMarked;

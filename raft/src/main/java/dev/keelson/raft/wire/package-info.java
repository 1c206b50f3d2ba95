/**
 * Connections between members: frames over TCP, one connection for each direction, for Raft's messages and our own.
 *
 * <p>Start at {@link dev.keelson.raft.wire.Links} (requests of this member) and {@link
 * dev.keelson.raft.wire.PeerListener} (requests of other members). Everything runs on one event loop, which is also the
 * replica's loop ({@link dev.keelson.raft.wire.NettyLoop}), so a message is handled on the thread that has read it. A
 * connection owns its open calls; when it breaks, they all fail.
 *
 * <p>Must not know: what a message says, Raft's rules, Ratis.
 */
@NullMarked
package dev.keelson.raft.wire;

import org.jspecify.annotations.NullMarked;

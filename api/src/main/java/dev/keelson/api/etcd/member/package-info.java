/**
 * The identity of this member: ids, the data directory that stores them, and the announcement to the other members.
 *
 * <p>Start at {@link dev.keelson.api.etcd.member.DataDirectory}. Most of the code runs on the thread that starts the
 * member.
 *
 * <p>Must not know: flags, gRPC, RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.member;

import org.jspecify.annotations.NullMarked;

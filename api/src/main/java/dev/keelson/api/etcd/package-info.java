/**
 * The {@code etcd} program: a member with all its services, from the start to the exit code. Each service has a package
 * below this one.
 *
 * <p>Start at {@link dev.keelson.api.etcd.Main}; {@link dev.keelson.api.etcd.Wiring} connects the parts. Services keep
 * no state except open streams, which their connection's event loop owns.
 *
 * <p>Must not know: RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd;

import org.jspecify.annotations.NullMarked;

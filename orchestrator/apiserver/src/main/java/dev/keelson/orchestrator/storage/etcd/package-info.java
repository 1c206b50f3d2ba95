/**
 * Storage in any cluster that speaks etcd's v3 API.
 *
 * <p>Start at {@link dev.keelson.orchestrator.storage.etcd.EtcdStore}. One gRPC channel with a connection to every
 * endpoint owns all state; calls block the caller's thread.
 *
 * <p>Must not know: the content of objects, Netty.
 */
@NullMarked
package dev.keelson.orchestrator.storage.etcd;

import org.jspecify.annotations.NullMarked;

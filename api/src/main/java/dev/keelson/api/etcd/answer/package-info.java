/**
 * The parts common to all responses of the etcd API: header, error messages and codes, and version.
 *
 * <p>Start at {@link dev.keelson.api.etcd.answer.EtcdError} and {@link dev.keelson.api.etcd.answer.Headers}. Everything
 * here is immutable.
 *
 * <p>Must not know: a particular service, Netty's channels, the store's engine.
 */
@NullMarked
package dev.keelson.api.etcd.answer;

import org.jspecify.annotations.NullMarked;

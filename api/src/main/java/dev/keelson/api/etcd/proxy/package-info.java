/**
 * {@code etcd gateway}: forwards connections to the members, for clients that know only one address.
 *
 * <p>Start at {@link dev.keelson.api.etcd.proxy.GatewayCommand}. A connection has two virtual threads.
 *
 * <p>Must not know: what is sent over a connection.
 */
@NullMarked
package dev.keelson.api.etcd.proxy;

import org.jspecify.annotations.NullMarked;

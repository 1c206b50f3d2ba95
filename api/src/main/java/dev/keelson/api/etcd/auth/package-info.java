/**
 * Authentication and authorization of the v3 API: {@code etcdserverpb.Auth}, passwords, tokens, and the check before
 * the other services.
 *
 * <p>Start at {@link dev.keelson.api.etcd.auth.AuthInterceptor}. Users and roles are part of the store; this package
 * has a copy of the newest ones in memory, and a cache of recent tokens. The member that receives a request checks it
 * against what it has applied. Any thread reads them; the applying thread replaces them.
 *
 * <p>Must not know: how a service works, HTTP, rows.
 */
@NullMarked
package dev.keelson.api.etcd.auth;

import org.jspecify.annotations.NullMarked;

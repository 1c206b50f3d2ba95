/**
 * Users, roles and permissions as values, and the rules by which they change.
 *
 * <p>Start at {@link dev.keelson.store.auth.AuthState}. Everything here is immutable: a change creates a new state, and
 * the applying thread keeps the newest one.
 *
 * <p>Must not know: how passwords are hashed, tokens, gRPC, how rows are stored.
 */
@NullMarked
package dev.keelson.store.auth;

import org.jspecify.annotations.NullMarked;

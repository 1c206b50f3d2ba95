/**
 * Clients that record their requests and responses, and the checks of these histories.
 *
 * <p>Start at {@code Load}, which runs all clients, and {@code Promises}, which checks their histories when all members
 * are running again. Every client belongs to one thread until {@code Load} has ended.
 *
 * <p>Must not know: what happens to the members meanwhile, nor which server they run.
 */
@NullMarked
package dev.keelson.acceptance.history;

import org.jspecify.annotations.NullMarked;

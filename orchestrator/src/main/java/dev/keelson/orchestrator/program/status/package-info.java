/**
 * The routes of {@code keelson server} behind {@code keelson status} and {@code keelson remove}.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.program.status.MemberRoutes}. No state. Must not know: flags, nodes.
 */
@NullMarked
package dev.keelson.orchestrator.program.status;

import org.jspecify.annotations.NullMarked;

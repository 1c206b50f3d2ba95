/**
 * The routes of {@code keelson server} behind {@code keelson status} and {@code keelson remove}, and the findings that
 * both {@code keelson status} and the console show.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.status.MemberRoutes}. It runs on request threads, and caches
 * the last report of each member. Must not know: flags, how a report is shown.
 */
@NullMarked
package dev.keelson.orchestrator.operations.status;

import org.jspecify.annotations.NullMarked;

/**
 * The routes of {@code keelson server} behind {@code keelson status} and {@code keelson remove}, and the findings
 * that both {@code keelson status} and the console show.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.status.MemberRoutes}. It keeps the last report of each member,
 * for any thread. Must not know: flags, how a report is shown.
 */
@NullMarked
package dev.keelson.orchestrator.operations.status;

import org.jspecify.annotations.NullMarked;

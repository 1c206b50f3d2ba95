/**
 * Prints responses in each format of {@code --write-out}.
 *
 * <p>Start at {@link dev.keelson.etcdctl.v3.report.Reporter}. A {@link dev.keelson.etcdctl.v3.report.Report} is a
 * response that can be printed in each format; the other classes implement the formats. They keep no state between
 * responses, and run on the caller's thread.
 *
 * <p>Must not know: where responses come from.
 */
@NullMarked
package dev.keelson.etcdctl.v3.report;

import org.jspecify.annotations.NullMarked;

/**
 * The routes that explain why a pod does not run, and where the path to a Service breaks.
 *
 * <p>Enter at {@link dev.keelson.orchestrator.operations.diagnosis.WhyRoutes}. Requests run on virtual threads, and
 * share only a limit on their number.
 *
 * <p>Must not know: the store, or how the console shows an explanation.
 */
@NullMarked
package dev.keelson.orchestrator.operations.diagnosis;

import org.jspecify.annotations.NullMarked;

/** Tests of explanations. */
@NullMarked
package dev.keelson.orchestrator.scheduler.explain;

import org.jspecify.annotations.NullMarked;

/**
 * The garbage collector: deletes objects whose owners no longer exist, and completes foreground deletion and orphaning.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.garbage.GarbageController}. It runs on the workers of its
 * control loop. Ownership is read from the informers. An owner only counts as missing when the server confirms it.
 *
 * <p>Must not know: what the objects are for.
 */
@NullMarked
package dev.keelson.orchestrator.controller.garbage;

import org.jspecify.annotations.NullMarked;

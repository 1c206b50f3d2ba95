/**
 * Physical compaction: removes, in small steps and on each member by itself, the rows that no reader can see any more.
 *
 * <p>Start at {@link dev.keelson.store.compaction.Compactor}, which owns one worker. It shares only the {@link
 * dev.keelson.store.compaction.CompactionGoal} with the applying thread, and touches only older rows.
 *
 * <p>Must not know: commands, replication, readers.
 */
@NullMarked
package dev.keelson.store.compaction;

import org.jspecify.annotations.NullMarked;

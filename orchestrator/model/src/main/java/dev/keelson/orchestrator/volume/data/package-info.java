/**
 * The messages and records with which servers and agents back up, restore and move the data of local volumes. All are
 * immutable. Unused fields are empty, and times are in RFC 3339.
 *
 * <p>Must not know how jobs are sent or run.
 */
@NullMarked
package dev.keelson.orchestrator.volume.data;

import org.jspecify.annotations.NullMarked;

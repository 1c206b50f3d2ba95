/**
 * Backs up local volumes with restic, as they were at one moment, and checks and restores them.
 *
 * <p>Start at {@link dev.keelson.agent.volume.backup.Backups}. The thread of the running job owns all state, and
 * interrupting it cancels the job. Only the journal of a pause and the mount points of repositories outlive the agent.
 *
 * <p>Must not know: the API, the container runtime, which volumes are chosen, and which snapshots are kept.
 */
@NullMarked
package dev.keelson.agent.volume.backup;

import org.jspecify.annotations.NullMarked;

/**
 * Confines and paces the programs that read and write the content of volumes, which is untrusted.
 *
 * <p>Start at {@link dev.keelson.agent.volume.jail.Jail}, which volume jobs call. Each jailed process has a platform
 * thread that waits for it, and {@link dev.keelson.agent.volume.jail.WriteGuard} has a worker for each copy.
 *
 * <p>Must not know: what the programs do, pods, the API.
 */
@NullMarked
package dev.keelson.agent.volume.jail;

import org.jspecify.annotations.NullMarked;

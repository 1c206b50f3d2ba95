/**
 * Confines and paces the programs that read and write the content of volumes, which is untrusted.
 *
 * <p>Must not know: what the programs do, pods, the API.
 */
@NullMarked
package dev.keelson.agent.volume.jail;

import org.jspecify.annotations.NullMarked;

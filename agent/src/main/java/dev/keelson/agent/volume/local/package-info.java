/**
 * Provisions PersistentVolumes as directories of the node. They outlive pods, and are deleted with their claims.
 *
 * <p>Start at {@link dev.keelson.agent.volume.local.LocalVolumes}. The state is in the API; the data is in a directory
 * named after the volume. The four workers "local-volumes" run the provisioner.
 *
 * <p>Must not know: pods, and how volumes are mounted into them.
 */
@NullMarked
package dev.keelson.agent.volume.local;

import org.jspecify.annotations.NullMarked;

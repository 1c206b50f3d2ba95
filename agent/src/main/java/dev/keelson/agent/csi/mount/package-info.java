/**
 * Mounts the volumes of CSI drivers: stages each once, publishes it for each pod, expands it, and undoes all that.
 *
 * <p>Start at {@link dev.keelson.agent.csi.mount.CsiVolumes}. Each volume has a worker that owns its state and
 * runs one operation at a time. Before a driver is asked to mount anything, a {@code vol_data.json} records that, so a
 * restarted agent can unmount it without the API.
 *
 * <p>Must not know: other kinds of volumes, containers.
 */
@NullMarked
package dev.keelson.agent.csi.mount;

import org.jspecify.annotations.NullMarked;

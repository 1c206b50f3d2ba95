/**
 * {@code keelson volumes}: lists local volumes, and requests and follows their moves and restores, through the API.
 *
 * <p>Start at {@link dev.keelson.setup.volumes.VolumesCommand}. Everything runs on the command's thread, and the
 * servers finish what a command has begun.
 *
 * <p>Must not know: the steps of a transfer, the files of a volume.
 */
@NullMarked
package dev.keelson.setup.volumes;

import org.jspecify.annotations.NullMarked;

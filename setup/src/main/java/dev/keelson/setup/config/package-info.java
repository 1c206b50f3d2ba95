/**
 * The configuration file of {@code keelson server} and {@code keelson agent}, with its drop-ins. Its keys are the flags
 * of these commands, so a new flag is a key without a change here. Start at
 * {@link dev.keelson.setup.config.MachineConfig}. Everything runs on the command's thread.
 *
 * <p>Must not know: systemd, and the cluster.
 */
@NullMarked
package dev.keelson.setup.config;

import org.jspecify.annotations.NullMarked;

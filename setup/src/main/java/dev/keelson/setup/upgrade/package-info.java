/**
 * {@code keelson upgrade}: checks the packages, saves a backup, hands the upgrade to the servers, and follows it.
 *
 * <p>Start at {@link dev.keelson.setup.upgrade.UpgradeCommand}. Everything runs on the command's thread. The servers
 * own the plan.
 *
 * <p>Must not know how a plan is made or advanced, or how a machine installs a package.
 */
@NullMarked
package dev.keelson.setup.upgrade;

import org.jspecify.annotations.NullMarked;

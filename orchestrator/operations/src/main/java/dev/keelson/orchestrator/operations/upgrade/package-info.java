/**
 * The servers' side of {@code keelson upgrade}: the plan, its routes, and the driver that takes machines through it.
 *
 * <p>Start at {@link dev.keelson.orchestrator.operations.upgrade.ServerUpgrades}. {@code UpgradePlanner} and
 * {@code NextStep} decide. All state is one record in the store, which the worker "upgrade" on the store's leader
 * advances.
 *
 * <p>Must not know backups, the content of packages, or how a machine installs one.
 */
@NullMarked
package dev.keelson.orchestrator.operations.upgrade;

import org.jspecify.annotations.NullMarked;

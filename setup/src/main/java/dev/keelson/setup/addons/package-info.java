/**
 * Add-ons: manifests that come with the product, and their installation through the API. Whether an add-on is enabled
 * is read from its objects in the cluster; its inventory only says what to prune.
 *
 * <p>Start at {@link dev.keelson.setup.addons.ClusterAddon}. Everything runs on the command's thread. Must not know:
 * the files and processes of the machine.
 */
@NullMarked
package dev.keelson.setup.addons;

import org.jspecify.annotations.NullMarked;

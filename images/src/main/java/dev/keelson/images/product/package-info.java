/**
 * Builds the pause and etcd images for the packages, and the etcd image for tutorials, on the caller's thread. Start at
 * {@link dev.keelson.images.product.ProductImages}. {@link dev.keelson.images.product.StoreFiles} also
 * selects the files of the store's package.
 *
 * <p>Must not know: nodes and clusters.
 */
@NullMarked
package dev.keelson.images.product;

import org.jspecify.annotations.NullMarked;

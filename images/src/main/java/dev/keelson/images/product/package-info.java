/**
 * The images that are built with the packages: pause and etcd; and the variant of etcd for tutorials.
 *
 * <p>Must not know: nodes and clusters.
 */
@NullMarked
package dev.keelson.images.product;

import org.jspecify.annotations.NullMarked;

/**
 * OCI images that Keelson builds itself.
 *
 * <p>Must not know: nodes and clusters.
 */
@NullMarked
package dev.keelson.images;

import org.jspecify.annotations.NullMarked;

/**
 * Builds sample images from Debian's programs and Keelson's scripts, under the names that tutorials use. Start at
 * {@link dev.keelson.images.sample.SampleImages}. Everything runs on the caller's thread.
 *
 * <p>Must not know: nodes and clusters.
 */
@NullMarked
package dev.keelson.images.sample;

import org.jspecify.annotations.NullMarked;

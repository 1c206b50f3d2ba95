/**
 * Sample images made of Debian's programs and our own scripts, under the names that tutorials use.
 *
 * <p>Must not know: nodes and clusters.
 */
@NullMarked
package dev.keelson.images.sample;

import org.jspecify.annotations.NullMarked;

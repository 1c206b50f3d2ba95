/** Tests of the packages, and of clusters that are installed from them. */
@NullMarked
package dev.keelson.acceptance.install;

import org.jspecify.annotations.NullMarked;

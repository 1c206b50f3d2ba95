/**
 * Replaces a class of Ratis that no setting can replace, by coming first on the class path. If it comes second, a
 * member is only slower, and writes the same files.
 *
 * <p>Must not know: anything of Keelson.
 */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;

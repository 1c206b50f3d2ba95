/**
 * Go's formats and error messages, because etcdctl's users and their scripts know them.
 *
 * <p>The classes are independent of each other, and have no shared state. Must not know: commands, the network.
 */
@NullMarked
package dev.keelson.etcdctl.go;

import org.jspecify.annotations.NullMarked;

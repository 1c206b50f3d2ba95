/**
 * The default values of Kubernetes' objects.
 *
 * <p>The server's list of kinds assigns them to kinds. Objects are changed in place, and applying the defaults twice
 * changes nothing more. Defaults that depend on other objects (addresses, ports, the default storage class) are set by
 * allocation and admission. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: other objects, storage, what is valid.
 */
@NullMarked
package dev.keelson.orchestrator.defaults;

import org.jspecify.annotations.NullMarked;

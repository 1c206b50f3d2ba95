/**
 * Admission: plugins that change or reject a write after it was authorized and before it is stored.
 *
 * <p>Start at {@link dev.keelson.orchestrator.admission.Admission}. Plugins run on the request's thread and read other
 * objects through {@link dev.keelson.orchestrator.admission.Lookup}.
 *
 * <p>Must not know: HTTP, how objects are stored.
 */
@NullMarked
package dev.keelson.orchestrator.admission;

import org.jspecify.annotations.NullMarked;

/**
 * The debugging pages {@code /statusz} and {@code /flagz}, which every component of Kubernetes serves.
 *
 * <p>Start at {@link dev.keelson.orchestrator.zpages.ZPages}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: which program serves them, or who may read them.
 */
@NullMarked
package dev.keelson.orchestrator.zpages;

import org.jspecify.annotations.NullMarked;

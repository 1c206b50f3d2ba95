/**
 * What the views of all kinds share. The build generates the packages below this one from {@code kube-schema.tsv}.
 *
 * <p>Start at {@link dev.keelson.orchestrator.types.ApiObject}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: what a kind means, or where objects come from.
 */
@NullMarked
package dev.keelson.orchestrator.types;

import org.jspecify.annotations.NullMarked;

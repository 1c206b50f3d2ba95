/**
 * Compares, merges and prunes objects together with their schema.
 *
 * <p>Start at {@link dev.keelson.orchestrator.apply.typed.Merge} and
 * {@link dev.keelson.orchestrator.apply.typed.Comparison}. Reference: sigs.k8s.io/structured-merge-diff, package typed.
 * Everything runs on the request's thread.
 *
 * <p>Must not know: field managers, a kind by name.
 */
@NullMarked
package dev.keelson.orchestrator.apply.typed;

import org.jspecify.annotations.NullMarked;

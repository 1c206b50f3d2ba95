/**
 * What the generated views are made of: typed access to a JSON tree, without a copy of it.
 *
 * <p>Start at {@link dev.keelson.orchestrator.view.View}. A view is as thread-safe as its tree.
 *
 * <p>Must not know: any kind.
 */
@NullMarked
package dev.keelson.orchestrator.view;

import org.jspecify.annotations.NullMarked;

/**
 * Label and field selectors.
 *
 * <p>Start at {@link dev.keelson.orchestrator.selector.LabelSelector} and
 * {@link dev.keelson.orchestrator.selector.FieldSelector}; {@link dev.keelson.orchestrator.selector.SelectableFields}
 * has the fields of a kind. A selector is parsed once per request and applied to every object, so matching does not
 * allocate memory. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: storage, HTTP beyond the refusal.
 */
@NullMarked
package dev.keelson.orchestrator.selector;

import org.jspecify.annotations.NullMarked;

/**
 * Generates the Java views of Kubernetes' types from the schema and enumeration tables, during the build.
 *
 * <p>Start at {@link dev.keelson.orchestrator.generator.views.GenerateViews}. Everything runs on the main thread.
 *
 * <p>Must not know: the classes of the model, other than by name. They are compiled after it has run.
 */
@NullMarked
package dev.keelson.orchestrator.generator.views;

import org.jspecify.annotations.NullMarked;

/**
 * Tables of objects, which {@code kubectl get} prints.
 *
 * <p>Start at {@link dev.keelson.orchestrator.table.TableConverter}. Each kind has a list of columns; a column is a
 * name and a function of the object. The current time is a parameter, because the server formats ages. The package is
 * stateless, and runs on the request's thread.
 *
 * <p>Must not know: HTTP, storage, other objects than the one in the row.
 */
@NullMarked
package dev.keelson.orchestrator.table;

import org.jspecify.annotations.NullMarked;

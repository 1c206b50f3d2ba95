/**
 * JSON, times, forms and plain errors of the v2 API as Go's library writes and reads them, byte for byte, because
 * clients and tutorials compare them.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.text.JsonResponses} and {@link dev.keelson.api.etcd.v2.text.Form}. No
 * state.
 *
 * <p>Must not know: the store, what a request means.
 */
@NullMarked
package dev.keelson.api.etcd.v2.text;

import org.jspecify.annotations.NullMarked;

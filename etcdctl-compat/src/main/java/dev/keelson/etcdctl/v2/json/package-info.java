/**
 * A small JSON parser for etcd's v2 API. Start at {@link dev.keelson.etcdctl.v2.json.JsonReader}.
 *
 * <p>Loading a JSON library would take longer than everything else that a command does. Nothing is kept between calls.
 *
 * <p>Must not know: what the values mean.
 */
@NullMarked
package dev.keelson.etcdctl.v2.json;

import org.jspecify.annotations.NullMarked;

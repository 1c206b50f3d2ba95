package dev.keelson.etcdctl.v3.mirror;

import com.google.protobuf.ByteString;

/** Replaces the prefix of keys. */
record Prefixes(ByteString source, ByteString destination) {
  ByteString toDestination(ByteString key) {
    return destination.concat(key.substring(source.size()));
  }
}

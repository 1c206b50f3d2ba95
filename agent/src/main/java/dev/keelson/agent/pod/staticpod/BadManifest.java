package dev.keelson.agent.pod.staticpod;

/** A file is not a valid pod. The message explains why, for its author. */
final class BadManifest extends Exception {
  BadManifest(String message) {
    super(message);
  }
}

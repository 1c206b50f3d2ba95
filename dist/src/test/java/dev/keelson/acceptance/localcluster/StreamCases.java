package dev.keelson.acceptance.localcluster;

/** Logs and exec, with slow readers and in every phase of a container. */
abstract class StreamCases {
  final ThreeNodes nodes;

  StreamCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }
}

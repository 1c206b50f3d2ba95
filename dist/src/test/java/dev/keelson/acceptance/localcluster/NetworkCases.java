package dev.keelson.acceptance.localcluster;

/** Host ports, cluster DNS and the rules of services. */
abstract class NetworkCases {
  final ThreeNodes nodes;

  NetworkCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }
}

package dev.keelson.acceptance.localcluster;

/** Nodes during and after an outage of the API. */
abstract class OutageCases {
  final ThreeNodes nodes;

  OutageCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }
}

package dev.keelson.acceptance.localcluster;

/** Odd but valid objects of one tenant do not harm another tenant's pod and Service. */
abstract class BystanderCases {
  final ThreeNodes nodes;

  BystanderCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }
}

package dev.keelson.acceptance.localcluster;

/** Volumes and their files. */
abstract class VolumeCases {
  final ThreeNodes nodes;

  VolumeCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }
}

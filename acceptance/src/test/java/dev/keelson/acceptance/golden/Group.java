package dev.keelson.acceptance.golden;

import java.util.List;

/** Command lines that build on each other, played on a store that begins empty. */
record Group(String name, Api api, List<Line> lines) {
  /** Which of etcd's two interfaces the lines use. */
  enum Api {
    V2,
    V3
  }
}

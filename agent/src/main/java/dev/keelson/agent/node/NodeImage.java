package dev.keelson.agent.node;

import java.util.List;

/**
 * An image on a node.
 *
 * @param names the image's names, with digests first: {@code docker.io/library/nginx@sha256:…}, {@code …/nginx:1.27}
 */
public record NodeImage(List<String> names, long sizeBytes) {
  public NodeImage {
    names = List.copyOf(names);
  }
}

package dev.keelson.agent.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class NodeReadingTest {
  private static NodeReading signs(List<NodeImage> images) {
    return new NodeReading(List.of(), Optional.empty(), Set.of(), images);
  }

  @Test
  void only_the_largest_images_are_reported() {
    var images = signs(IntStream.range(0, 60).mapToObj(i -> new NodeImage(List.of("image-" + i), i)).toList()).images();
    assertEquals(50, images.size());
    assertEquals(59, images.getFirst().sizeBytes());
    assertEquals(10, images.getLast().sizeBytes());
  }

  @Test
  void the_order_in_which_a_runtime_lists_images_is_no_change() {
    var nginx = new NodeImage(List.of("nginx:1", "nginx@sha256:a"), 5);
    var redis = new NodeImage(List.of("redis:7"), 5);
    var turned = new NodeImage(List.of("nginx@sha256:a", "nginx:1"), 5);
    assertEquals(signs(List.of(nginx, redis)), signs(List.of(redis, turned)));
    assertEquals("nginx@sha256:a", signs(List.of(nginx)).images().getFirst().names().getFirst());
  }

  @Test
  void several_troubles_are_one_message() {
    var ready = new NodeReading(List.of("no network", "no runtime"), Optional.of(List.of()), Set.of(), List.of())
        .conditions().getLast();
    assertEquals(new Condition("Ready", "False", "KubeletNotReady", "[no network, no runtime]"), ready);
  }

  @Test
  void failures_are_a_condition_of_their_own() {
    var failures = List.of("DNS is down", "so is forwarding");
    assertEquals(new Condition("SelfTestFailed", "True", "SelfTestFailed", "DNS is down. so is forwarding"),
        new NodeReading(failures, Optional.of(failures), Set.of(), List.of()).conditions().get(3));
  }
}

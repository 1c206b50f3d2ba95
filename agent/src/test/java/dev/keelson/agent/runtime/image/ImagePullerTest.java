package dev.keelson.agent.runtime.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.runtime.config.Labels;
import dev.keelson.agent.runtime.cri.proto.Container;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ImagePullerTest {
  private static Container container(String podUid, String images) {
    return Container.newBuilder().putLabels(Labels.POD_UID, podUid).putAnnotations(Labels.VOLUME_IMAGES, images)
        .build();
  }

  @Test
  void only_the_images_that_the_pod_itself_has_mounted_count_as_used() {
    var containers = List.of(container("own", "sha256:1,sha256:2"), container("other", "sha256:3"));
    assertEquals(List.of("sha256:1", "sha256:2"), ImagePuller.mountedImages("own", containers));
  }
}

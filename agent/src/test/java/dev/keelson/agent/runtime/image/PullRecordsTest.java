package dev.keelson.agent.runtime.image;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PullRecordsTest {
  private static final ImageName NAME = ImageName.of("registry.test/app:1");
  private static final Image IMAGE = Image.newBuilder().setId("sha256:1").addRepoTags(NAME.toString()).build();
  private static final AuthConfig ANN = AuthConfig.newBuilder().setUsername("ann").setPassword("sesame").build();

  @TempDir
  private Path directory;

  /** Each call is that of a new agent. */
  private PullRecords records() {
    return new PullRecords(directory);
  }

  private void pull(Image... present) throws Exception {
    records().finish(records().begin(NAME, () -> List.of(present)), IMAGE, ANN);
  }

  @Test
  void an_image_needs_the_credentials_that_pulled_it_until_it_is_pulled_without() throws Exception {
    pull();
    assertFalse(records().isUnrestricted(IMAGE));
    assertTrue(records().allows(IMAGE, NAME, List.of(ANN)));
    assertFalse(records().allows(IMAGE, NAME, List.of(ANN.toBuilder().setPassword("guess").build())));
    assertFalse(records().allows(IMAGE, ImageName.of("sha256:1"), List.of(ANN)));
    assertFalse(records().allows(IMAGE, NAME, List.of()));
    records().recordAnonymousPull(IMAGE, NAME);
    assertTrue(records().allows(IMAGE, NAME, List.of()));
  }

  @Test
  void an_image_that_was_open_stays_so() throws Exception {
    var marker = records().begin(NAME, () -> List.of(IMAGE));
    assertTrue(records().isUnrestricted(IMAGE));
    records().finish(marker, IMAGE, ANN);
    assertTrue(records().isUnrestricted(IMAGE));
  }

  @Test
  void an_interrupted_pull_does_not_leave_an_open_image() throws Exception {
    var _ = records().begin(NAME, List::of);
    assertFalse(records().isUnrestricted(IMAGE));
    pull(IMAGE);
    assertFalse(records().isUnrestricted(IMAGE));
    assertTrue(records().isUnrestricted(IMAGE.toBuilder().setId("sha256:2").build()), "the old marker is gone");
  }

  @Test
  void nor_does_a_pull_whose_response_is_lost() throws Exception {
    records().fail(records().begin(NAME, List::of), Optional.of(IMAGE));
    assertFalse(records().isUnrestricted(IMAGE) || records().allows(IMAGE, NAME, List.of()));
  }

  @Test
  void after_a_restart_an_interrupted_pull_restricts_only_the_image_that_it_left() throws Exception {
    var imported = Image.newBuilder().setId("sha256:2").addRepoTags("registry.test/app:2").build();
    var _ = records().begin(NAME, List::of);
    var _ = records().begin(ImageName.of("registry.test/app:2"), List::of);
    assertFalse(records().isUnrestricted(imported));

    records().recover(name -> Optional.of(IMAGE).filter(image -> image.getRepoTagsList().contains(name)));
    assertTrue(records().isUnrestricted(imported));
    assertFalse(records().isUnrestricted(IMAGE) || records().allows(IMAGE, NAME, List.of(ANN)));
  }

  @Test
  void a_record_goes_after_its_image() throws Exception {
    pull();
    records().fail(records().begin(NAME, () -> List.of(IMAGE)), Optional.empty());
    assertFalse(records().isUnrestricted(IMAGE));
    records().fail(records().begin(NAME, List::of), Optional.empty());
    assertTrue(records().isUnrestricted(IMAGE));
  }
}

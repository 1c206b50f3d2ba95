package dev.keelson.agent.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.agent.runtime.cri.proto.ImageServiceGrpc;
import dev.keelson.agent.runtime.cri.proto.ImageStatusRequest;
import dev.keelson.agent.runtime.cri.proto.ImageStatusResponse;
import dev.keelson.agent.runtime.cri.proto.ListImagesRequest;
import dev.keelson.agent.runtime.cri.proto.ListImagesResponse;
import dev.keelson.agent.runtime.cri.proto.PullImageRequest;
import dev.keelson.agent.runtime.cri.proto.PullImageResponse;
import dev.keelson.agent.runtime.cri.proto.RuntimeServiceGrpc;
import dev.keelson.agent.runtime.image.ImagePuller;
import dev.keelson.agent.runtime.image.PullCredentials;
import dev.keelson.agent.runtime.image.Pulls;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.LocalObjectReference;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.serving.lifecycle.Closer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods may use an image if archives, such as those from the servers, meet pulls with credentials. */
final class ImportedImagesTest {
  private static final String APP = "registry.test/app:1";
  private static final String COPY = "loaded.test/copy:1";
  private static final String PULLED = "sha256:1";

  private final Closer parts = new Closer();
  private final Map<String, Image> images = new ConcurrentHashMap<>();
  private volatile Status pullResult = Status.OK;
  private ImagePuller work;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    var socket = directory.resolve("cri.sock");
    parts.add(new FakeRuntime(socket, new RuntimeServiceGrpc.RuntimeServiceImplBase() {}, new Images()));
    var cri = parts.add(Cri.open(socket));
    var credentials = new PullCredentials(new ReferencedObjects(new UnsupportedApi() {
      @Override
      public ObjectNode get(ResourceType type, ObjectKey key) {
        var secret = Secret.create();
        secret.editData().put(".dockercfg", "{\"registry.test\": {\"username\": \"ann\"}}".getBytes(UTF_8));
        return (ObjectNode) secret.json();
      }
    }));
    work = new ImagePuller(cri, new Pulls(cri, credentials, directory, true), InstantSource.system());
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  @Test
  void an_import_of_the_same_name_or_content_does_not_open_a_private_image() throws InterruptedException {
    assertTrue(pullWithSecret());
    assertFalse(isOpen(APP));
    store(COPY, PULLED);
    store(APP, "sha256:2");
    assertTrue(isOpen(APP));
    assertFalse(isOpen(COPY));
  }

  @Test
  void a_pull_does_not_restrict_an_imported_image() throws InterruptedException {
    store(APP, PULLED);
    assertTrue(pullWithSecret());
    assertTrue(isOpen(APP));
  }

  @ParameterizedTest
  @CsvSource({"failed to resolve reference, true", "failed to resolve image, true", "context deadline exceeded, false"})
  void an_image_that_appears_during_a_failing_pull_is_open_if_it_cannot_be_the_pulled_one(String cause, boolean open)
      throws InterruptedException {
    pullResult = Status.DEADLINE_EXCEEDED.withDescription("failed to pull and unpack image \"" + APP + "\": " + cause);
    assertFalse(pullWithSecret());
    assertEquals(open, isOpen(APP));
  }

  private void store(String name, String id) {
    images.put(name, Image.newBuilder().setId(id).addRepoTags(name).build());
  }

  private boolean pullWithSecret() throws InterruptedException {
    var pod = Pod.create();
    pod.editSpec().editImagePullSecrets().add(LocalObjectReference.empty().setName("login"));
    return fetch(pod, APP, PullPolicy.ALWAYS);
  }

  private boolean isOpen(String image) throws InterruptedException {
    return fetch(Pod.create(), image, PullPolicy.NEVER);
  }

  private boolean fetch(Pod pod, String image, PullPolicy policy) throws InterruptedException {
    var signals = new ArrayList<Signal>();
    work.fetch(pod, new ContainerSpec("c", image, policy, ContainerRole.MAIN, Container.empty()), new HashSet<>(),
        signals::add, (_, _) -> { });
    return signals.getLast() instanceof Signal.ImagePulled;
  }

  private final class Images extends ImageServiceGrpc.ImageServiceImplBase {
    @Override
    public void listImages(ListImagesRequest request, StreamObserver<ListImagesResponse> caller) {
      caller.onNext(ListImagesResponse.newBuilder().addAllImages(images.values()).build());
      caller.onCompleted();
    }

    @Override
    public void imageStatus(ImageStatusRequest request, StreamObserver<ImageStatusResponse> caller) {
      var response = ImageStatusResponse.newBuilder();
      Optional.ofNullable(images.get(request.getImage().getImage())).ifPresent(response::setImage);
      caller.onNext(response.build());
      caller.onCompleted();
    }

    /** The image appears even if the pull fails. */
    @Override
    public void pullImage(PullImageRequest request, StreamObserver<PullImageResponse> caller) {
      store(APP, PULLED);
      if (pullResult.isOk()) {
        caller.onNext(PullImageResponse.getDefaultInstance());
        caller.onCompleted();
      } else {
        caller.onError(pullResult.asRuntimeException());
      }
    }
  }
}

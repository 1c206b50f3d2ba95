package dev.keelson.agent.runtime.image;

import dev.keelson.agent.pod.ImageName;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.AuthConfig;
import dev.keelson.agent.runtime.cri.proto.Image;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pulls images with a pod's credentials, and decides which pods may use a present image. Thread-safe; blocks. */
public final class Pulls {
  private static final Logger LOG = LoggerFactory.getLogger(Pulls.class);
  /** Matches a failure to get the manifest. The gRPC code is no help: a silent registry causes DeadlineExceeded too. */
  private static final Pattern UNRESOLVED =
      Pattern.compile("failed to pull and unpack image \\S+ failed to resolve (reference|image)");

  private final Cri cri;
  private final PullCredentials credentials;
  private final PullRecords records;
  private final boolean verifies;

  /** Records pulls in {@code directory}, even if {@code verifies} is false. */
  public Pulls(Cri cri, PullCredentials credentials, Path directory, boolean verifies) {
    this.cri = cri;
    this.credentials = credentials;
    this.records = new PullRecords(directory);
    this.verifies = verifies;
  }

  /** Resolves the pulls that an earlier agent left unfinished. Call it before any image is pulled or imported. */
  public static void recover(Cri cri, Path directory) {
    try {
      new PullRecords(directory).recover(cri.images()::find);
    } catch (CriFailure | IOException failed) {
      LOG.warn("Failed to resolve the interrupted pulls in {}; until the next start, new images of their repositories"
          + " need credentials: {}", directory, failed.toString());
    }
  }

  /** Whether the pod may use the image without asking its registry. */
  boolean mayUse(Pod pod, String name, Image image) throws IOException, InterruptedException {
    return !verifies || records.isUnrestricted(image)
        || records.allows(image, ImageName.of(name), credentials.of(pod, name));
  }

  Image pull(Pod pod, String name) throws CriFailure, IOException, InterruptedException {
    var known = credentials.of(pod, name);
    if (known.isEmpty()) {
      cri.images().pull(name, Optional.empty());
      var image = pulled(name);
      records.recordAnonymousPull(image, ImageName.of(name));
      return image;
    }
    var marker = records.begin(ImageName.of(name), cri.images()::list);
    var accepted = pullWithAny(name, known, marker);
    var image = pulled(name);
    records.finish(marker, image, accepted);
    return image;
  }

  private Image pulled(String name) throws CriFailure, IOException {
    return cri.images().find(name).orElseThrow(() -> new IOException("the image was removed right after its pull"));
  }

  /** Tries the credentials in turn, and returns the first that the registry accepts. */
  private AuthConfig pullWithAny(String name, List<AuthConfig> known, PullRecords.Marker marker)
      throws CriFailure, IOException {
    var failures = new ArrayList<CriFailure>();
    for (var each : known) {
      try {
        cri.images().pull(name, Optional.of(each));
        return each;
      } catch (CriFailure refused) {
        failures.add(refused); // The next one may be right.
      }
    }
    // If nothing was downloaded, an image that was imported meanwhile must stay open.
    boolean unresolved = failures.stream().allMatch(failure -> UNRESOLVED.matcher(failure.text()).find());
    records.fail(marker, unresolved ? Optional.empty() : cri.images().find(name));
    throw failures.getLast();
  }
}

package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import java.util.regex.Pattern;

/** A container image's name: {@code [HOST[:PORT]/]PATH[:TAG][@DIGEST]}. */
final class ImageName {
  private static final int NAME_CHARACTERS_MAX = 255;
  private static final String HOST = "(?:[a-zA-Z0-9][a-zA-Z0-9.-]*+|\\[[a-fA-F0-9:]++])(?::[0-9]++)?";
  private static final String COMPONENT = "[a-z0-9]++(?:(?:\\.|__?|-++)[a-z0-9]++)*+";
  private static final Pattern NAME =
      Pattern.compile("(?![a-f0-9]{64}$)(?:" + HOST + "/)?" + COMPONENT + "(?:/" + COMPONENT + ")*+");

  private ImageName() {}

  /** Whether the tag is "latest", or there is neither tag nor digest. False for an invalid name. */
  static boolean isLatest(String image) {
    var digest = image.indexOf('@');
    var name = digest < 0 ? image : image.substring(0, digest);
    var colon = name.lastIndexOf(':');
    if (colon > name.lastIndexOf('/')) {
      return name.substring(colon + 1).equals("latest") && isValid(name.substring(0, colon));
    }
    return digest < 0 && isValid(name);
  }

  private static boolean isValid(String name) {
    var completed = name.contains("/") ? name : "library/" + name;
    return completed.length() <= NAME_CHARACTERS_MAX && NAME.matcher(name).matches();
  }

  static PullPolicy pullPolicy(String image) {
    return isLatest(image) ? PullPolicy.ALWAYS : PullPolicy.IF_NOT_PRESENT;
  }
}

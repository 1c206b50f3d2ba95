package dev.keelson.acceptance.differential.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The requests about one object, from its creation to its deletion.
 *
 * @param id such as {@code Pod/17}
 * @param path of the object
 */
record Episode(String id, long seed, Subject subject, String path, List<Request> requests) {
  Episode first(int count) {
    return new Episode(id, seed, subject, path, requests.subList(0, count));
  }

  /** Identifies the requests, so that answers to other requests are never taken for theirs. */
  String digest() {
    var text = requests.stream().map(request -> request.line() + request.body()).collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes((text + subject.definition()).getBytes(UTF_8)).toString().substring(0, 8);
  }
}

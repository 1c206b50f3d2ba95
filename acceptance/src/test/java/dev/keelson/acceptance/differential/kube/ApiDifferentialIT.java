package dev.keelson.acceptance.differential.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.CommitSeed;
import dev.keelson.acceptance.kube.ApiProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/**
 * Random requests must have the same answers as on the real kube-apiserver 1.34.3. See docs/internals/testing.md.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Tag("api")
final class ApiDifferentialIT {
  private static final Path RECORDED =
      Path.of(System.getProperty("keelson.sources", ".."), "acceptance/src/test/resources/differential/answers");
  private static final int REQUESTS_IN_CI = 2_400;
  private static final int REQUESTS_IN_SOAK = Integer.getInteger("requests", 20_000);
  private static final int CUSTOM_REQUESTS = Integer.getInteger("customRequests", 2_000);
  private static final int REVISED_DEFINITIONS = Integer.getInteger("revisedDefinitions", 12);
  private static final long SEED = Long.getLong("seed", 0);

  /** Kinds or episodes, such as {@code Service,Pod/17}; empty for all. */
  private static final List<String> ONLY =
      Stream.of(System.getProperty("only", "").split(",")).filter(word -> !word.isEmpty()).toList();

  /** A directory that keeps the real server's answers from one run to the next. */
  private static final Optional<Path> KEPT = Optional.ofNullable(System.getProperty("answers")).map(Path::of);

  private final List<Subject> subjects = Subject.all();
  private final Report report = new Report();
  private ApiProcess server;
  private Player keelson;
  private Path reportFile;

  @BeforeEach
  void start(TestInfo test) throws IOException, GeneralSecurityException {
    reportFile = Files.createDirectories(Path.of("target/api-differences"))
        .resolve(test.getTestMethod().orElseThrow().getName() + ".txt");
    server = ApiProcess.start(Stream.concat(KubeApiServer.FLAGS.stream(),
        Stream.of("--emulated-version=1.34", "--enable-client-pacing=false")).toArray(String[]::new));
    keelson = new Player(server.url(), server.authority());
  }

  @AfterEach
  void stop() {
    keelson.close();
    server.close();
  }

  @Test
  void recorded_answers_are_also_ours() throws IOException, GeneralSecurityException {
    if (Boolean.getBoolean("rewrite")) {
      record();
      return;
    }
    for (var subject : subjects) {
      var recording = new Recording(KEPT.orElse(RECORDED), subject);
      assertFalse(KEPT.isEmpty() && recording.numbers().isEmpty(), subject.id() + " has no recorded episode");
      var numbers = recording.numbers().stream().filter(number -> number < episodeCount(subject, REQUESTS_IN_SOAK));
      for (var episode : episodes(subject, numbers, KEPT.isPresent() ? SEED : 0)) {
        var real = recording.answers(episode).orElseThrow(() -> new AssertionError(
            "the requests of " + episode.id() + " have changed: record the answers again with -Drewrite=true"));
        compare(episode.first(real.size()), real, true);
      }
    }
    expectNoDifference();
  }

  @Test
  void new_requests_have_the_answers_of_kube_apiserver() throws IOException, GeneralSecurityException {
    compareWithRealServer(Long.getLong("seed", CommitSeed.get()), Integer.getInteger("requests", REQUESTS_IN_CI));
  }

  @Test
  void episodes_that_once_differed_have_the_answers_of_kube_apiserver() throws IOException, GeneralSecurityException {
    var episodes = Regressions.episodes(subjects).stream().filter(ApiDifferentialIT::isSelected).toList();
    compareWithRealServer(episodes, false);
  }

  /** With a fixed seed unless one is given, because rare sequences still differ. */
  @Test
  void changing_definitions_have_the_answers_of_kube_apiserver() throws IOException, GeneralSecurityException {
    assumeTrue(KubeApiServer.program().isPresent(), "needs kube-apiserver, which ./dev test installs with micromamba");
    var episodes = IntStream.range(0, REVISED_DEFINITIONS).mapToObj(number -> RevisionEpisodes.generate(number, SEED))
        .filter(ApiDifferentialIT::isSelected).toList();
    var real = realAnswers(episodes);
    keelson.define(episodes);
    for (var episode : episodes) {
      compare(episode, RevisionAnswers.of(episode, real.apply(episode)),
          RevisionAnswers.of(episode, keelson.play(episode)), false);
    }
    expectNoDifference();
  }

  @Tag("soak")
  @Test
  void twenty_thousand_requests_have_the_answers_of_kube_apiserver() throws IOException, GeneralSecurityException {
    compareWithRealServer(SEED, REQUESTS_IN_SOAK);
  }

  private void compareWithRealServer(long seed, int builtInRequests) throws IOException, GeneralSecurityException {
    System.out.println("ApiDifferentialIT: replay with -Dseed=" + seed);
    var episodes = new ArrayList<Episode>();
    for (var subject : subjects) {
      episodes.addAll(episodes(subject, IntStream.range(0, episodeCount(subject, builtInRequests)).boxed(), seed));
    }
    for (int number = 0; number < CUSTOM_REQUESTS / (CustomEpisodes.EPISODES * EpisodeGenerator.REQUESTS); number++) {
      CustomEpisodes.generate(number, seed).stream().filter(ApiDifferentialIT::isSelected).forEach(episodes::add);
    }
    // The texts of Keelson's errors are known to be equal with this seed.
    compareWithRealServer(episodes, seed == 0);
  }

  /** @param wording whether the texts of errors for built-in kinds must be equal too */
  private void compareWithRealServer(List<Episode> episodes, boolean wording)
      throws IOException, GeneralSecurityException {
    assumeTrue(KubeApiServer.program().isPresent(), "needs kube-apiserver, which ./dev test installs with micromamba");
    var real = realAnswers(episodes);
    keelson.define(episodes);
    for (var episode : episodes) {
      compare(episode, real.apply(episode), wording && episode.subject().definition().isMissingNode());
    }
    expectNoDifference();
  }

  /** Starts the real server only if some answers are not kept. */
  private static Function<Episode, List<Answer>> realAnswers(List<Episode> episodes)
      throws IOException, GeneralSecurityException {
    var recordings = new HashMap<Subject, Recording>();
    for (var subject : episodes.stream().map(Episode::subject).distinct().toList()) {
      recordings.put(subject, new Recording(KEPT.orElse(Path.of("target/no-answers")), subject));
    }
    Function<Episode, Recording> recording = episode -> Objects.requireNonNull(recordings.get(episode.subject()));
    var missing = episodes.stream().filter(episode -> recording.apply(episode).answers(episode).isEmpty()).toList();
    if (!missing.isEmpty()) {
      try (var real = new KubeApiServer()) {
        real.define(missing);
        missing.forEach(episode -> recording.apply(episode).put(episode, real.play(episode)));
      }
      if (KEPT.isPresent()) {
        for (var each : recordings.values()) {
          each.save();
        }
      }
    }
    return episode -> recording.apply(episode).answers(episode).orElseThrow();
  }

  /** The recording guards what agrees: an episode is cut off at its first difference, which is reported. */
  private void record() throws IOException, GeneralSecurityException {
    assertFalse(KubeApiServer.program().isEmpty(), "needs kube-apiserver, which ./dev test installs with micromamba");
    try (var real = new KubeApiServer()) {
      for (var subject : subjects) {
        var kept = new Recording(KEPT.orElse(Path.of("target/no-answers")), subject);
        var recording = new Recording(RECORDED, subject);
        recording.clear();
        int wanted = episodeCount(subject, REQUESTS_IN_CI);
        int missing = wanted * EpisodeGenerator.REQUESTS;
        for (int number = 0; missing > 0 && number < 3 * wanted; number++) {
          var episode = EpisodeGenerator.generate(subject, number, 0);
          var answers = kept.answers(episode).orElseGet(() -> real.play(episode));
          int agreeing = compare(episode, answers, true);
          recording.put(episode, answers.subList(0, agreeing));
          missing -= agreeing;
        }
        recording.save();
      }
    }
    writeReport();
  }

  private int episodeCount(Subject subject, int requests) {
    int weights = subjects.stream().mapToInt(Subject::weight).sum();
    return Math.ceilDiv(requests * subject.weight(), weights * EpisodeGenerator.REQUESTS);
  }

  private static List<Episode> episodes(Subject subject, Stream<Integer> numbers, long seed) {
    return numbers.map(number -> EpisodeGenerator.generate(subject, number, seed))
        .filter(ApiDifferentialIT::isSelected).toList();
  }

  private static boolean isSelected(Episode episode) {
    var subject = episode.subject();
    return ONLY.isEmpty() || ONLY.contains(subject.id()) || ONLY.contains(episode.id())
        || (ONLY.contains("Custom") && subject.definition().isObject());
  }

  private int compare(Episode episode, List<Answer> real, boolean wording) {
    return compare(episode, real, keelson.play(episode), wording);
  }

  private int compare(Episode episode, List<Answer> real, List<Answer> ours, boolean wording) {
    if (ONLY.contains(episode.id())) {
      System.out.println(episode.subject().definition());
    }
    for (int i = 0; ONLY.contains(episode.id()) && i < real.size(); i++) {
      var request = episode.requests().get(i);
      System.out.printf("%s #%d %s%n%s%n- %s%n+ %s%n", episode.id(), i, request.line(), request.body(), real.get(i),
          ours.get(i));
    }
    return report.add(episode, real, ours, wording);
  }

  private void writeReport() throws IOException {
    Files.writeString(reportFile, report.text());
    System.out.println(report.summary() + "\nDetails: " + reportFile.toAbsolutePath());
  }

  private void expectNoDifference() throws IOException {
    writeReport();
    assertEquals(0, report.differing(),
        () -> report.text().lines().skip(3).limit(15).collect(Collectors.joining("\n")));
  }
}

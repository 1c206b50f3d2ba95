package dev.keelson.acceptance.differential.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordingTest {
  @Test
  void episodes_of_the_same_number_keep_the_answers_of_their_seeds(@TempDir Path directory) throws IOException {
    var subject = Subject.all().getFirst();
    var recording = new Recording(directory, subject);
    var accepted = List.of(new Answer(200, List.of(), Json.object()));
    recording.put(EpisodeGenerator.generate(subject, 7, 1), accepted);
    recording.put(EpisodeGenerator.generate(subject, 7, 2), List.of(Answer.NONE));
    recording.save();
    var saved = new Recording(directory, subject);
    assertEquals(List.of(7), saved.numbers());
    assertEquals(Optional.of(accepted), saved.answers(EpisodeGenerator.generate(subject, 7, 1)));
    assertEquals(Optional.of(List.of(Answer.NONE)), saved.answers(EpisodeGenerator.generate(subject, 7, 2)));
    assertEquals(Optional.empty(), saved.answers(EpisodeGenerator.generate(subject, 7, 3)));
  }
}

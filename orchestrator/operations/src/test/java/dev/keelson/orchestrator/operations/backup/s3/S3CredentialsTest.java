package dev.keelson.orchestrator.operations.backup.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class S3CredentialsTest {
  @Test
  void comments_and_other_profiles_are_not_part_of_the_keys(@TempDir Path home) throws IOException {
    var credentials = S3Credentials.read(Files.writeString(home.resolve("credentials"), """
        [default] ; for backups
        aws_access_key_id = id  # checked
        aws_secret_access_key = se#cret
        [other]
        aws_access_key_id = other
        """));
    assertEquals(List.of("id", "se#cret"), List.of(credentials.accessKey(), credentials.secretKey()));
  }
}

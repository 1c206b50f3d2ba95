package dev.keelson.orchestrator.user;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

final class SubjectUidTest {
  @Test
  void a_subject_has_at_most_one_uid() {
    assertEquals("", Subject.uid(new X500Principal("CN=jane,UID=not-this")));
    assertEquals("a-1", Subject.uid(new X500Principal("CN=jane,1.3.6.1.4.1.57683.2=a-1")));
    assertThrows(BadCredentials.class,
        () -> Subject.uid(new X500Principal("CN=jane,1.3.6.1.4.1.57683.2=a,1.3.6.1.4.1.57683.2=b")));
  }
}

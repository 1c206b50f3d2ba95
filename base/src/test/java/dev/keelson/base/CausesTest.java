package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CausesTest {
  @Test
  void a_bare_path_gets_cause_and_remedy_even_if_it_was_wrapped() {
    var denied = new AccessDeniedException("/var/lib/x");
    var expected = "cannot use /var/lib/x: permission denied; run the command as root (sudo), or choose a directory"
        + " that this user can write";
    assertEquals(expected, Causes.of(denied));
    assertEquals(expected, Causes.of(new IOException(denied.getMessage(), denied)));
    assertEquals("a sentence of its own", Causes.of(new IOException("a sentence of its own", denied)));
  }

  @Test
  void a_file_in_place_of_a_directory_is_named(@TempDir Path directory) throws IOException {
    var file = Files.createFile(directory.resolve("file"));
    for (var path : new Path[] {file, file.resolve("below")}) {
      var sentence = Causes.of(assertThrows(IOException.class, () -> Files.createDirectories(path)));
      assertTrue(sentence.startsWith("cannot use " + file) && sentence.contains("not a directory; move"), sentence);
    }
  }

  @Test
  void the_owner_of_a_taken_port_is_named() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var sentence = Causes.of(
          new IOException("listen tcp 127.0.0.1:" + taken.getLocalPort() + ": bind: address already in use"));
      assertTrue(sentence.endsWith("(pid " + ProcessHandle.current().pid()
          + "); stop that process, or choose another port"), sentence);
    }
  }

  @Test
  void an_address_of_another_machine_is_explained() {
    assertEquals("cannot listen for peers on 192.0.2.1:2380: Cannot assign requested address; this machine does not"
        + " have that address, so choose one that \"ip address\" lists", Causes.of(new IOException("cannot listen for"
        + " peers on 192.0.2.1:2380: bind(..) failed with error(-99): Cannot assign requested address")));
  }

  @Test
  void a_connection_without_a_message_has_a_cause() {
    assertEquals("connection refused", Causes.describeConnectionError(new ConnectException()));
    assertEquals("unknown host name",
        Causes.describeConnectionError(new ConnectException().initCause(new UnresolvedAddressException())));
    assertEquals("No route to host",
        Causes.describeConnectionError(new IOException(new ConnectException("No route to host"))));
  }

  @Test
  void a_wrapper_does_not_print_null_or_a_class_for_a_cause_without_a_message() {
    var annotated = new NoRouteToHostException("null: /10.0.0.1:2380").initCause(new NoRouteToHostException());
    for (var failure : List.of(annotated, new IOException(annotated),
        new IOException(annotated.getMessage(), annotated), new IOException(new NoRouteToHostException()))) {
      assertEquals("no route to host", Causes.describeConnectionError(failure));
    }
    assertEquals("no route to host", Causes.of(annotated));
    assertEquals("timed out", Causes.describeConnectionError(new IOException(new TimeoutException())));
    assertEquals("watch failed: the connection was closed",
        Causes.of(new IOException("watch failed: null", new ClosedChannelException())));
    assertEquals("IllegalStateException", Causes.of(new IllegalStateException()));
    assertEquals("Invalid value: null", Causes.of(new IOException("Invalid value: null")));
  }

  @Test
  void a_wrong_clock_is_told_apart_from_a_wrong_authority() {
    var early = new CertPathValidatorException("validity", new CertificateNotYetValidException("NotBefore: tomorrow"));
    assertTrue(Causes.describeConnectionError(new IOException(early))
        .contains("(NotBefore: tomorrow); set the clocks"));
    assertTrue(Causes.describeConnectionError(new IOException(new CertPathValidatorException("signature")))
        .contains("another certificate authority"));
  }
}

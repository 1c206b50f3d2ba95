package dev.keelson.api.etcd;

import static dev.keelson.api.etcd.ConsoleClient.decoded;
import static dev.keelson.api.etcd.ConsoleClient.keys;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The routes of the console on a member without authentication. Each test has its own prefix. */
final class ConsoleRoutesTest {
  private static JsonMember member;
  private static ConsoleClient console;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    member = JsonMember.start(directory, "--console");
    console = new ConsoleClient(member, "");
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  /** Returns the revision. */
  private static long put(String... keys) throws Exception {
    var puts = Stream.of(keys).map(key -> "{'request_put':{'key':<" + key + ">,'value':<v>}}").collect(joining(","));
    return console.call(200, "write/txn", "{'success':[" + puts + "]}").at("/header/revision").asLong();
  }

  private static List<String> list(String prefix) throws Exception {
    return keys(console.call(200, "read/keys", "{'prefix':<" + prefix + ">}"));
  }

  @Test
  void keys_with_a_further_slash_are_one_folder() throws Exception {
    put("t/", "t/a", "t/a/1", "t/a/2/x", "t/a0", "t/b/", "t/\u00ff\u00ff", "t0");
    assertEquals(List.of("t/", "t/a", "t/a/", "t/a0", "t/b/", "t/\u00ff\u00ff"), list("t/"));
    assertEquals(List.of("t/a", "t/a/", "t/a0"), list("t/a"));
    assertEquals(List.of("t/\u00ff\u00ff"), list("t/\u00ff"));
  }

  @Test
  void a_page_is_limited_by_entries_and_by_bytes() throws Exception {
    put(IntStream.range(100, 202).mapToObj(number -> "p/" + number).toArray(String[]::new));
    var first = console.call(200, "read/keys", "{'prefix':<p/>}");
    assertEquals(100, keys(first).size());
    var second = console.call(200, "read/keys", "{'prefix':<p/>,'from':'" + first.path("next").asText() + "'}");
    assertEquals(List.of("p/200", "p/201"), keys(second));
    assertFalse(second.has("next"));

    put("long/1" + "x".repeat(200_000), "long/2" + "x".repeat(200_000), "long/3");
    assertEquals("long/3", decoded(console.call(200, "read/keys", "{'prefix':<long/>}").path("next")));
  }

  @Test
  void a_past_revision_is_listed_until_it_is_compacted() throws Exception {
    long before = put("r/old");
    long after = put("r/new");
    var past = "{'prefix':<r/>,'revision':'" + before + "'}";
    assertEquals(List.of("r/old"), keys(console.call(200, "read/keys", past)));
    member.expect("", "kv/compaction", "{'revision':" + after + "}", "header");
    assertTrue(console.call(400, "read/keys", past).path("message").asText().endsWith("is kept is " + after));
    assertTrue(console.call(400, "read/keys", "{'revision':99999}").path("message").asText().contains("future"));
  }

  @Test
  void a_malformed_query_is_rejected() throws Exception {
    for (var body : List.of("", "[]", "{", "{'prefix':'*'}", "{'revision':-1}", "{'revision':'x'}")) {
      assertTrue(console.call(400, "read/keys", body).path("message").asText().contains("base64"), body);
    }
  }

  @Test
  void only_listed_calls_are_forwarded_and_reads_do_not_write() throws Exception {
    for (var route : List.of("read/txn", "write/range", "v3/kv/put", "write/compaction", "read/v2/put/a")) {
      console.call(404, route, "{}");
    }
    console.call(404, "read/v2/get/unwritten?value=1", "value=1");
    console.json(405, console.request("GET", "/keelson/v1/store/read/keys", ""));
  }

  @Test
  void a_watch_streams_changes_and_is_among_the_watchers() throws Exception {
    var request = console.request("POST", "/keelson/v1/store/read/watch", "{'create_request':{'key':<w>}}");
    try (var body = member.http().send(request.build(), BodyHandlers.ofLines()).body()) {
      var lines = body.iterator();
      assertTrue(lines.next().contains("\"created\":true"));
      long revision = put("w");
      assertTrue(lines.next().contains("\"mod_revision\":\"" + revision + "\""));
      var watcher = console.call(200, "read/watchers", "").at("/watchers/0");
      assertEquals("w", decoded(watcher.path("from")));
      assertEquals(revision, watcher.path("revision").asLong());
      assertEquals("console", watcher.path("client").asText());
    }
  }

  @Test
  void v2_keys_are_written_read_and_deleted() throws Exception {
    console.call(201, "write/v2/put/d/a%20b?prevExist=false", "value=1%2B1");
    var node = console.call(200, "read/v2/get/d", "").at("/node/nodes/0");
    assertEquals("/d/a b=1+1", node.path("key").asText() + "=" + node.path("value").asText());
    console.call(412, "write/v2/delete/d/a%20b?prevValue=2", "");
    console.call(200, "write/v2/delete/d?recursive=true", "");
    console.call(404, "read/v2/get/d", "");
  }

  @Test
  void members_report_leader_and_revision() throws Exception {
    long revision = put("m");
    var only = console.call(200, "read/members", "").at("/members/0");
    assertEquals(only.path("id").asText(), only.at("/report/leader").asText());
    assertEquals(revision, only.at("/report/revision").asLong());
  }

  @Test
  void pages_of_other_origins_are_refused() throws Exception {
    for (var path : List.of("/keelson/v1/store/write/txn", "/ui/session")) {
      console.json(403, console.request("POST", path, "{}").setHeader("Origin", "http://127.0.0.1:1"));
    }
  }
}

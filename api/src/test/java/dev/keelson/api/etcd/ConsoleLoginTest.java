package dev.keelson.api.etcd;

import static dev.keelson.api.etcd.ConsoleClient.encoded;
import static dev.keelson.api.etcd.ConsoleClient.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console of a member with authentication. The user ann may write /app/a/ and read /app/c/. */
final class ConsoleLoginTest {
  private static JsonMember member;
  private static ConsoleClient nobody;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    member = JsonMember.start(directory, "--console", "--bcrypt-cost=4");
    nobody = new ConsoleClient(member, "");
    for (var key : List.of("/app/a/1", "/app/b/1", "/app/c/1", "/secret")) {
      configure("kv/put", "{'key':<" + key + ">}");
    }
    for (var user : List.of("root", "ann", "bob")) {
      configure("auth/user/add", "{'name':'" + user + "','password':'pw'}");
      configure("auth/role/add", "{'name':'" + user + "'}");
      configure("auth/user/grant", "{'user':'" + user + "','role':'" + user + "'}");
    }
    configure("auth/role/grant", "{'name':'ann','perm':{'permType':2,'key':</app/a/>,'range_end':</app/a0>}}");
    configure("auth/role/grant", "{'name':'ann','perm':{'permType':0,'key':</app/c/>,'range_end':</app/c0>}}");
    configure("auth/enable", "{}");
  }

  private static void configure(String call, String body) throws Exception {
    member.expect("", call, encoded(body), "header");
  }

  @AfterAll
  static void stop() {
    member.close();
  }

  @Test
  void every_route_needs_a_login() throws Exception {
    assertTrue(nobody.json(200, nobody.request("GET", "/ui/session", "")).path("user").isNull());
    for (var route : List.of("read/keys", "read/members", "read/v2/get/", "write/txn")) {
      nobody.call(401, route, "{}");
    }
    new ConsoleClient(member, "keelson-console-store=root").call(401, "read/keys", "{}");
    nobody.json(401, nobody.request("POST", "/ui/session", "{'name':'root','password':'wrong'}"));
    nobody.json(400, nobody.request("POST", "/ui/session", "{'token':'x'}"));
  }

  @Test
  void the_tree_has_only_the_keys_that_the_user_may_read() throws Exception {
    var ann = nobody.logIn("ann");
    assertEquals(List.of("/app/"), keys(ann.call(200, "read/keys", "{'prefix':</>}")));
    assertEquals(List.of("/app/a/", "/app/c/"), keys(ann.call(200, "read/keys", "{'prefix':</app/>}")));
    assertEquals(List.of(), keys(ann.call(200, "read/keys", "{'prefix':</app/b/>}")));
    assertEquals(List.of(), keys(nobody.logIn("bob").call(200, "read/keys", "{}")));
    assertEquals(List.of("/app/", "/secret"), keys(nobody.logIn("root").call(200, "read/keys", "{'prefix':</>}")));
  }

  @Test
  void calls_have_the_permissions_of_the_user() throws Exception {
    var ann = nobody.logIn("ann");
    ann.call(200, "read/range", "{'key':</app/c/1>}");
    ann.call(403, "read/range", "{'key':</secret>}");
    ann.call(200, "write/txn", "{'success':[{'request_put':{'key':</app/a/2>}}]}");
    ann.call(403, "write/txn", "{'success':[{'request_put':{'key':</app/c/2>}}]}");
    ann.call(403, "read/watchers", "");
    nobody.logIn("root").call(200, "read/watchers", "");
    var watch = ann.request("POST", "/keelson/v1/store/read/watch", "{'create_request':{'key':</secret>}}");
    try (var lines = member.http().send(watch.build(), BodyHandlers.ofLines()).body()) {
      assertTrue(lines.findFirst().orElseThrow().contains("permission denied"));
    }
  }

  @Test
  void the_cookie_is_useless_without_the_key_of_the_page() throws Exception {
    var root = nobody.logIn("root");
    root.call(200, "read/access", "");
    root.json(401, root.request("POST", "/keelson/v1/store/read/access", "").setHeader("X-Keelson-Console", "other"));
  }

  @Test
  void a_session_ends_at_logout_and_with_the_password() throws Exception {
    var first = nobody.logIn("bob");
    var second = nobody.logIn("bob");
    first.json(200, first.request("DELETE", "/ui/session", ""));
    first.call(401, "read/access", "");
    second.call(200, "read/access", "");
    member.expect("root", "auth/user/changepw", "{'name':'bob','password':'pw'}", "header");
    second.call(401, "read/access", "");
  }
}

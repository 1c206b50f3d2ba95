package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.member.Bootstrap;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.EtcdWal;
import dev.keelson.api.etcd.offline.Snapshot;
import dev.keelson.api.etcd.offline.StoppedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files that etcd 3.4.23 and 3.5.16 have written; only zeros at their ends are cut off. Authentication is enabled in
 * all. The users root and anna have the password pw, and anna's role reads what begins with a.
 *
 * <ul>
 *   <li>{@code keyless.db}: a snapshot from before the first key, with the lease 7.
 *   <li>{@code snapshot.db}: with a=2 at revision 3, a deleted key, and a key of that lease, at revision 6.
 *   <li>{@code stopped}: the same, stopped cleanly after a refused put, a failed transaction and another lease.
 *   <li>{@code killed}: the same, killed after a put that its database does not have.
 * </ul>
 */
class MigrationTest {
  private static final List<String> PEER = List.of("http://localhost:2380");

  @TempDir
  Path home;

  @BeforeEach
  void unpack() throws IOException {
    Archives.unpack("/etcd-data.zip", home);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4/stopped", "3.5/stopped", "3.5/snapshot.db"})
  void keys_leases_users_and_roles_are_imported(String source) throws Exception {
    try (var member = JsonMember.start(source.endsWith(".db") ? restored(source) : home.resolve(source))) {
      assertClosedToStrangers(member);
      member.expect("anna", "kv/range", "{'key':'YQ=='}",
          "'create_revision':'2','mod_revision':'3','version':'2','value':'Mg=='");
      member.expect("root", "kv/range", "{'key':'AA==','range_end':'AA=='}", "'revision':'6'", "'count':'2'");
      member.expect("root", "lease/timetolive", "{'ID':'7','keys':true}", "'grantedTTL':'100000','keys':['bA==']");
    }
  }

  @Test
  void users_of_a_store_without_keys_are_imported_once() throws Exception {
    Path directory = restored("3.5/keyless.db");
    try (var member = JsonMember.start(directory)) {
      assertClosedToStrangers(member);
      member.expect("root", "lease/timetolive", "{'ID':'7'}", "'grantedTTL':'100000'");
      member.expect("root", "auth/user/delete", "{'name':'anna'}", "'revision':'1'");
    }
    try (var member = JsonMember.start(directory)) {
      member.expect("root", "auth/user/list", "{}", "'users':['root']");
      member.expect("root", "kv/put", "{'key':'YQ=='}", "'revision':'2'");
    }
  }

  private static void assertClosedToStrangers(JsonMember member) throws Exception {
    member.expect("", "kv/range", "{'key':'YQ=='}", "user name is empty");
    member.expect("anna", "kv/range", "{'key':'YQ=='}", "'header'");
    member.expect("anna", "kv/put", "{'key':'YQ=='}", "permission denied");
    member.expect("anna", "kv/range", "{'key':'bA=='}", "permission denied");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4/killed", "3.5/killed"})
  void a_database_that_lacks_acknowledged_writes_is_refused(String source) {
    var refused = assertThrows(DirectoryException.class, () -> JsonMember.start(home.resolve(source)));
    assertTrue(String.valueOf(refused.getMessage()).contains("start that etcd once"), refused::toString);
    assertTrue(Files.notExists(home.resolve(source).resolve("member/identity")));
  }

  @Test
  void what_an_earlier_kill_has_left_is_no_reason_to_refuse() throws IOException {
    Path member = home.resolve("3.4/stopped/member");
    Files.createFile(member.resolve("wal/1.tmp"));
    assertDoesNotThrow(() -> new EtcdWal(member.resolve("wal")).requireAppliedTo(member.resolve("snap/db")));
  }

  @Test
  void a_killed_etcd_whose_database_has_everything_is_not_refused() throws IOException {
    Path member = home.resolve("3.5/stopped/member");
    Files.createFile(member.resolve("wal/0.tmp"));
    assertDoesNotThrow(() -> new EtcdWal(member.resolve("wal")).requireAppliedTo(member.resolve("snap/db")));
  }

  /** Only root can give a file away; for others, the owner stays anyway. */
  @Test
  void a_rewritten_database_keeps_its_owner_and_mode() throws Exception {
    Path database = home.resolve("3.5/stopped/member/snap/db");
    Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rw-rw----"));
    if (Files.getAttribute(database, "unix:uid").equals(0)) {
      Files.setAttribute(database, "unix:uid", 4711);
      Files.setAttribute(database, "unix:gid", 4712);
    }
    var before = Files.readAttributes(database, "unix:uid,gid,mode");
    new StoppedMember(home.resolve("3.5/stopped")).defragment(Duration.ZERO);
    assertEquals(before, Files.readAttributes(database, "unix:uid,gid,mode"));
  }

  private Path restored(String snapshot) throws Exception {
    Path directory = home.resolve("restored");
    new Snapshot(home.resolve(snapshot))
        .restore(directory, new Bootstrap("default", PEER, Map.of("default", PEER), "token"), true, 0);
    return directory;
  }
}

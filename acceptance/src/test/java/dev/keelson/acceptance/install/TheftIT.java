package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.VolumeCluster.MACHINES;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.kube.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tries what a thief could do with a copy of a disk, or with a token. The copies are kubeconfigs in /root/loot on the
 * server. The cluster is as {@code keelson init} creates it, with backups in S3.
 */
@Tag("volumes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TheftIT {
  private static final Path PAGE = Path.of("../docs/operate/security.md");

  private static final String FUNCTIONS = """
      set -a
      # as HOLDER ARGUMENT...
      as() { kubectl --kubeconfig="/root/loot/$1" --server=https://10.0.0.1:6443 --request-timeout=20s "${@:2}"; }
      # keep_token HOLDER TOKEN
      keep_token() {
        as "$1" config set-cluster c --server=https://10.0.0.1:6443 --certificate-authority=/var/lib/keelson/pki/ca.crt
        as "$1" config set-credentials u --token="$2"
        as "$1" config set-context c --cluster=c --user=u
        as "$1" config use-context c
      } >/dev/null
      # becomes HOLDER NODE: whether the holder gets a certificate of that node.
      becomes() {
        local pem csr state=''
        pem=$(openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /tmp/key \\
          -subj "/O=system:nodes/CN=system:node:$2" 2>/dev/null | base64 -w 0)
        csr=$(as "$1" create --validate=false -o name -f - <<<'{"apiVersion": "certificates.k8s.io/v1",
          "kind": "CertificateSigningRequest", "metadata": {"generateName": "thief-"}, "spec": {"request": "'$pem'",
          "signerName": "kubernetes.io/kube-apiserver-client-kubelet", "usages": ["client auth"]}}') || return
        until [ -n "$state" ]; do state=$(kubectl get "$csr" -o jsonpath='{.status.conditions[0].type}'); done
        [ "$state" = Approved ]
      }
      """;

  /** The columns of the manual's table, and how $holder tries them. */
  private static final Map<String, String> ATTEMPTS = Map.of(
      "read its own Secrets", "as $holder get secret own",
      "read all Secrets", "as $holder -n kube-system get secret keelson-volume-backups",
      "run pods", "as $holder run another --image=busybox --dry-run=server",
      "add a node", "becomes $holder new",
      "take over a node", "becomes $holder down",
      "get the S3 credentials", "grep -qs not-a-secret /root/loot/$holder.disk");

  private static final String POD_WITH_SECRET = """
      kubectl apply -f - <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: on-m%1$d}
      spec:
        nodeName: m%1$d
        terminationGracePeriodSeconds: 1
        containers: [{name: main, image: "busybox:1.36", command: [sleep, 1d], envFrom: [{secretRef: {name: own}}]}]
      END
      kubectl wait --for=condition=Ready --timeout=2m pod/on-m%1$d
      """;

  private Site site;
  private VolumeCluster cluster;
  private Shell server;
  private SeaweedFs s3;

  @BeforeAll
  void start() throws IOException {
    Site.assumePossible();
    assumeTrue(Files.isDirectory(Postgres.VERSIONS), "the package postgresql is not installed");
    assumeTrue(SeaweedFs.program().isPresent(), "SeaweedFS is not installed; ./dev test installs it with micromamba");
    site = Site.inNamespaces("theft", Duration.ofMinutes(5));
    cluster = new VolumeCluster(site);
    server = cluster.server().after(FUNCTIONS);
    s3 = SeaweedFs.start(site.share().resolve("weed"), "backups", site.outside().prefix(), "10.0.0.254");
    server.succeeds("""
        install -m 600 /mnt/weed/credentials /etc/keelson/s3-credentials
        install -D /dev/stdin /etc/keelson/config.yaml.d/test.yaml <<END
        server:
          backup-s3-url: s3://backups/a
          backup-s3-endpoint: %s
          backup-s3-credentials-file: /etc/keelson/s3-credentials
          backup-volumes: all
          backup-interval: 0
          backup-keep: 1
          fencing-namespaces: kube-system
          quota-backend-bytes: 67108864
          tls-san: api.example.com
        END
        mkdir loot; systemctl restart keelson-server; keelson status --wait=2m
        kubectl create secret generic own --from-literal=A=b""".formatted(s3.endpoint()));
    MACHINES.forEach(cluster::awaitAgent);
    cluster.create("mine", "local", 2);
    cluster.create("other", "local", 1);
    server.succeeds(POD_WITH_SECRET.formatted(2) + POD_WITH_SECRET.formatted(3));
  }

  @AfterAll
  void stop() {
    if (s3 != null) {
      s3.close();
    }
    if (site != null) {
      site.close();
    }
  }

  /** Copies a node's credentials, and the text of its settings and state. */
  private void steal(int number, String holder) {
    site.share("kubeconfig", site.machine(number).succeeds("cat /var/lib/keelson-agent/pki/server-0.kubeconfig"));
    site.share("disk", site.machine(number).succeeds("grep -rIhs . /etc/keelson /var/lib/keelson*/ --exclude-dir="
        + "{containerd,images,volumes,pods} || true"));
    server.succeeds("mv /mnt/kubeconfig 'loot/%s'; mv /mnt/disk 'loot/%1$s.disk'".formatted(holder));
  }

  @Test
  @Order(1)
  void a_node_adds_to_its_own_repositories_and_can_destroy_nothing() {
    cluster.in("mine").succeeds("head -c 20M /dev/urandom >data; sha256sum data >sum");
    var node = site.machine(2);
    node.succeeds("""
        systemd-run --unit=spy sh -c 'until grep -lsa RESTIC_PASSWORD=[0-9a-f] /proc/[0-9]*/environ |
          xargs -r cat >/root/spied && [ -s /root/spied ]; do :; done'""");
    server.succeeds("keelson backup save");
    var thief = node.after("""
        set -a; export $(tr '\\0' '\\n' <spied | grep ^RESTIC_); url=${RESTIC_REPOSITORY#rest:}
        sed -n 's/.*certificate-authority-data: //p' /var/lib/keelson-agent/pki/server-0.kubeconfig |
          tr -d '"' | base64 -d >ca.pem
        restic() { timeout 20 restic --cacert=ca.pem --no-cache --no-lock "$@"; }
        ask() { curl -s --cacert ca.pem --path-as-is -o /dev/null -w '%{http_code} ' -X "$@"; }""");
    assertEquals("", node.succeeds("grep -ao 'AWS_[A-Z_]*\\|not-a-secret' spied || true"));
    assertEquals("1\n", thief.succeeds("restic list snapshots | wc -l"));
    assertEquals("403 403 403 403 403 403 400 400 403 400 401 200 ", thief.succeeds("""
        for type in snapshots index keys; do ask DELETE $url$type/$(restic list $type | sed -n 1p); done
        pack=$(restic list packs | sed -n 1p); ask DELETE ${url}data/$pack
        ask DELETE ${url}config; ask POST ${url}config -d new
        ask POST ${url}data/$pack -d new; ask GET $url../%s/config
        ask GET ${url%%/*/}/%1$s/config; ask DELETE $url../../
        ask GET ${url/node:/node:AAAA}config; ask GET ${url}config""".formatted(cluster.volume("other"))));

    // The server forgets the old snapshot, and that of the pass before the pause.
    cluster.in("mine").succeeds("echo new >note");
    server.succeeds("keelson backup save");
    assertEquals("1\n", thief.succeeds("restic list snapshots | wc -l"));

    // Only a server can repair the repository, so the backup after the next one succeeds.
    var pack = thief.succeeds("""
        curl -sf --cacert ca.pem ${url}data/ | tr '}' '\\n' | sort -t : -k 3n | tail -n 1 | grep -o '[0-9a-f]\\{64\\}'
        """).strip(); // the largest
    server.succeeds("curl -sf --aws-sigv4 aws:amz:us-east-1:s3 -u keelson:not-a-secret -H x-amz-content-sha256:"
        + "UNSIGNED-PAYLOAD -X DELETE %s/backups/a/volumes/%s/data/%s/%s"
            .formatted(s3.endpoint(), cluster.volume("mine"), pack.substring(0, 2), pack));
    server.refuses("is damaged", "keelson backup save");
    server.succeeds("keelson backup save; keelson backup rehearse");
    cluster.in("mine").succeeds("rm data");
    server.succeeds("keelson volumes restore mine");
    cluster.in("mine").succeeds("sha256sum --check sum");
  }

  @Test
  @Order(2)
  void a_removed_node_is_locked_out_and_its_successor_is_not() {
    steal(3, "a-removed-node");
    server.succeeds("""
        keep_token account $(as a-removed-node -n kube-system create token keelson-node --duration=1h)
        keep_token pod $(kubectl exec on-m3 -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)
        as a-removed-node get secret own; as pod get --raw /api
        for holder in a-removed-node account; do
          systemd-run --unit=$holder -p StandardOutput=file:/root/$holder.out kubectl --kubeconfig=/root/loot/$holder \\
            --server=https://10.0.0.1:6443 get nodes --field-selector=metadata.name=m3 --watch
          until grep -qs m3 $holder.out; do systemctl is-active -q $holder; done
        done
        keep_token joining $(grep -om 1 'join: .*@' loot/a-removed-node.disk | cut -c 7-29); as joining get --raw /api
        keelson backup save --no-volumes /root/before.backup""");
    site.machine(3).succeeds("kill -STOP $(systemctl show -P MainPID keelson-agent)"); // so it misses the deletions
    assertTrue(server.succeeds("keelson remove --lost m3").contains("Revoked the credentials"));
    server.until("", "systemctl is-active a-removed-node account | grep -x active || true");
    assertLockedOut();
    server.refuses("logged in", "as joining get --raw /api");
    site.machine(3).succeeds("kill -CONT $(systemctl show -P MainPID keelson-agent)");
    site.machine(3).until("", "keelson crictl ps -q");
    site.machine(3).untilContains("was removed", "keelson status || true");

    site.machine(3).succeeds("keelson reset --yes; keelson join " + server.succeeds("keelson token"));
    assertLockedOut();
    server.succeeds("keelson restore /root/before.backup --no-volumes; kubectl get pod on-m3");
    assertLockedOut();
    cluster.awaitAgent(3);
  }

  private void assertLockedOut() {
    server.refuses("this machine was removed", "as a-removed-node get --raw /api");
    server.refuses("logged in", "as account get --raw /api");
    server.refuses("logged in", "as pod get --raw /api");
  }

  @Test
  @Order(3)
  void the_table_of_the_manual_is_true() throws IOException {
    steal(2, "a-node");
    server.succeeds("""
        kubectl create -f - <<<'{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "down"}}'
        keep_token a-pod $(kubectl exec on-m2 -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)
        kubectl create serviceaccount editor
        kubectl create rolebinding editor --clusterrole=edit --serviceaccount=default:editor
        keep_token a-namespaces-editor $(kubectl create token editor)
        keep_token a-node-token $(keelson token | cut -d @ -f 1)
        for holder in a-pod a-namespaces-editor a-node-token a-node; do as $holder get --raw /api; done
        cp /var/lib/keelson/pki/admin.conf loot/a-server; cat /etc/keelson/s3-credentials >loot/a-server.disk
        runuser -u nobody -- cat /var/lib/keelson/pki/admin.conf >loot/a-local-account || true
        runuser -u nobody -- sh -c 'grep -rIhs . /etc/keelson /var/lib/keelson*; keelson-etcdctl get --prefix /' \\
          >loot/a-local-account.disk || true
        ! grep -q /registry/secrets loot/a-local-account.disk""");
    var table = Files.readAllLines(PAGE).stream().dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|")).map(line -> List.of(line.split(" ?\\| ?"))).toList();
    assertEquals(7, table.size() - 2);
    for (var row : table.subList(2, table.size())) {
      var holder = row.get(1).replace("'", "").replace(' ', '-');
      var found = table.getFirst().stream().skip(2).map(column -> attempt(holder, column));
      assertEquals(row.subList(2, row.size()), found.toList(), holder);
    }
  }

  private String attempt(String holder, String column) {
    return server.succeeds("holder=%s; test -e loot/$holder; if %s >&2; then echo yes; else echo no; fi"
        .formatted(holder, requireNonNull(ATTEMPTS.get(column), column))).strip();
  }

  @Test
  @Order(4)
  void ordinary_users_cannot_reset_a_machine_or_fill_the_store() {
    server.refuses("may not request fencing",
        "as a-namespaces-editor run fenced --image=busybox --annotations=keelson.dev/fencing=true");
    server.refuses("reserved for Kubernetes", """
        head -c 1000000 /dev/urandom >/tmp/value; chmod 644 /tmp/value
        for key in {1..100}; do runuser -u nobody -- keelson-etcdctl put /fill/$key </tmp/value; done""");
    assertEquals("", server.succeeds("keelson-etcdctl alarm list"));
    server.succeeds("kubectl create configmap still --from-file=/tmp/value; keelson-etcdctl del --prefix /fill/");
  }

  @Test
  @Order(5)
  void only_a_token_for_its_name_replaces_a_node() {
    assertEquals("",
        server.succeeds("for name in m1 api.example.com; do ! becomes a-node-token $name || echo $name; done"));
    var node = site.machine(3);
    node.succeeds("keelson reset --yes");
    node.refuses("keelson token --node=m3", "keelson join " + server.succeeds("keelson token"));
    var ticket = server.succeeds("keelson token --node=m3");
    server.until("", "kubectl get node m3 --no-headers | grep -w Ready || true");
    node.succeeds("keelson join " + ticket);
  }

  @Test
  @Order(6)
  void a_server_joins_with_a_token_that_expires_and_one_command_shuts_it_out() {
    var expired = server.succeeds("keelson token --as=server --ttl=1s");
    var ticket = server.succeeds("kubectl delete node down >&2; keelson token --as=server --ttl=1h");
    var fourth = cluster.bootNew(4);
    fourth.refuses("token", "keelson join --as=server " + expired);
    fourth.succeeds("keelson join --as=server " + ticket);
    var permanent = server.succeeds("cat /var/lib/keelson/pki/server-token").strip();
    assertNotEquals(permanent, ticket.replaceFirst("(?s)@.*", ""));
    fourth.until(permanent, "cat /var/lib/keelson/pki/server-token");
    site.share("stolen", fourth.succeeds("cat /var/lib/keelson/pki/admin.conf"));

    assertTrue(server.succeeds("keelson remove m4").contains("keelson certs rotate-all"));
    site.cutPower(4);
    server.succeeds("""
        cp /mnt/stolen loot/former; keep_token permanent %s; keep_token expiring %s
        keep_token signed $(kubectl create token editor)
        for holder in former permanent expiring signed a-node-token; do as $holder get --raw /api; done
        keelson certs rotate-all; cp /var/lib/keelson/pki/admin.conf .kube/config"""
        .formatted(permanent.substring(0, 23), ticket.substring(0, 23)));
    for (var holder : List.of("former", "permanent", "expiring", "signed", "a-node-token")) {
      server.refuses("logged in",
          "as " + holder + " --certificate-authority= --insecure-skip-tls-verify get --raw /api");
    }
    server.succeeds("kubectl exec on-m2 -- true; keelson backup save");
  }
}

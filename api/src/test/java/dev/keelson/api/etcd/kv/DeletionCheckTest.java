package dev.keelson.api.etcd.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.CapturedCall;
import dev.keelson.api.etcd.call.DirectLoop;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.api.etcd.call.SingleReplica;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.etcd.metrics.RequestMetrics;
import dev.keelson.api.etcd.metrics.WorkMetrics;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.etcd.quota.Space;
import dev.keelson.api.etcd.quota.SpaceGuard;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Commit;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.WatchOrigin;
import dev.keelson.store.watch.WatchSettings;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Twenty megabytes of keys, on a disk that is nearly full. */
class DeletionCheckTest {
  private static final int KEYS = 200;
  private static final int VALUE_BYTES = 100_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(7);
  private static final CommitListener NOBODY = new CommitListener() {
    @Override
    public void committed(List<Commit> commits) {}

    @Override
    public void compacted(long revision) {}

    @Override
    public void replaced(long revision, long compactedTo) {}
  };

  private final AtomicLong freeBytes = new AtomicLong(100L << 20);
  private final SlowTasks slowTasks = new SlowTasks();
  private final Store store;
  private final ServerServiceDefinition service;
  private final LocalKv local;

  DeletionCheckTest(@TempDir Path directory) throws IOException {
    store = Store.open(directory.resolve("store"), StoreSettings.DEFAULT, NOBODY);
    var replica = new SingleReplica(store, _ -> new CompletableFuture<>());
    var backend = new Backend(store, replica, new Reads(replica, TIMEOUT, Runnable::run), slowTasks,
        new Proposals(replica, TIMEOUT, 1 << 20, new RequestMetrics()),
        new Headers(7, 8, () -> 3), new WorkMetrics());
    var space = new SpaceGuard(new Quota(-1), () -> new Space(1L << 30, freeBytes.get()), () -> 0, () -> true,
        () -> true, _ -> CompletableFuture.completedFuture(null));
    service = KvService.define(backend, space, 128);
    var hub = new WatchHub(
        new DirectLoop(), WatchOrigin.of(store), Runnable::run, new SplittableRandom(1), WatchSettings.DEFAULT);
    local = new LocalKv(backend, space, hub, () -> 1);
    var random = new SplittableRandom(1);
    for (int i = 0; i < KEYS; i++) {
      var value = new byte[VALUE_BYTES];
      random.nextBytes(value);
      replica.propose(new Command.Put(
          Bytes.utf8("k%03d".formatted(i)), Bytes.wrap(value), 0, false, false, false), TIMEOUT).join();
    }
    store.flush();
  }

  @AfterEach
  void close() {
    slowTasks.close();
    store.close();
  }

  @Test
  void what_the_disk_has_no_room_for_as_history_is_not_deleted_at_once() {
    freeBytes.set(80L << 20);
    var text = refusal(KVGrpc.getDeleteRangeMethod(), range("k", "l"));
    assertTrue(text.contains(EtcdError.NO_SPACE.text()) && text.contains("compact in between"), text);
    var delete = RequestOp.newBuilder().setRequestDeleteRange(range("k", "l"));
    var nested = RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder().addFailure(delete));
    assertEquals(text, refusal(KVGrpc.getTxnMethod(), TxnRequest.newBuilder().addSuccess(nested).build()));
    assertEquals(KEYS, keyCount());

    assertEquals(Status.OK.toString(), refusal(KVGrpc.getDeleteRangeMethod(), range("k000", "k050")));
    assertEquals(KEYS - 50, keyCount());
  }

  @Test
  void code_in_the_same_process_is_refused_too() {
    freeBytes.set(80L << 20);
    assertTrue(local.isDiskShort());
    var deletion = local.deleteRange(new byte[] {'k'}, new byte[] {'l'});
    assertTrue(assertThrows(CompletionException.class, deletion::join).toString().contains("compact in between"));
    assertEquals(KEYS, keyCount());
  }

  @Test
  void what_fits_is_deleted() {
    assertEquals(Status.OK.toString(), refusal(KVGrpc.getDeleteRangeMethod(), range("k", "l")));
    assertEquals(0, keyCount());
  }

  @Test
  void a_single_key_can_always_be_deleted() {
    freeBytes.set(0);
    assertEquals(Status.OK.toString(), refusal(KVGrpc.getDeleteRangeMethod(), range("k000", "")));
    assertEquals(KEYS - 1, keyCount());
  }

  @Test
  void a_few_keys_can_always_be_deleted() {
    freeBytes.set(0);
    assertEquals(Status.OK.toString(), refusal(KVGrpc.getDeleteRangeMethod(), range("none", "nonf")));
    assertEquals(Status.OK.toString(), refusal(KVGrpc.getDeleteRangeMethod(), range("k000", "k002")));
    assertEquals(KEYS - 2, keyCount());
  }

  private static DeleteRangeRequest range(String from, String to) {
    return DeleteRangeRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(from)).setRangeEnd(ByteString.copyFromUtf8(to)).build();
  }

  private <Q, A> String refusal(MethodDescriptor<Q, A> method, Q request) {
    var call = CapturedCall.start(service, method, new Metadata());
    call.receive(request);
    call.halfClose();
    return Objects.toString(call.closed());
  }

  private long keyCount() {
    try (View view = store.view()) {
      return view.keyCount();
    }
  }
}

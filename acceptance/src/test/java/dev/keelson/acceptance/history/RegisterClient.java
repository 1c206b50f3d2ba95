package dev.keelson.acceptance.history;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.history.Violation.Promise;
import dev.keelson.api.proto.etcd.Compare;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.api.proto.etcd.TxnResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Reads, writes and swaps a few registers and records every call. A register is two keys that are written together.
 */
final class RegisterClient implements AutoCloseable {
  private static final ByteString TWIN = ByteString.copyFromUtf8("+");
  private static final ByteString PAST_TWIN = ByteString.copyFromUtf8(",");

  private final FailoverClient client;
  private final RandomGenerator random;
  private final Registers registers;
  private final Findings findings;
  private final int ordinal;
  private final Map<Integer, List<Operation>> histories = new TreeMap<>();
  private final Map<Integer, String> lastSeen = new HashMap<>();
  private int sequence;

  RegisterClient(FailoverClient client, int ordinal, Registers registers, Findings findings, RandomGenerator random) {
    this.ordinal = ordinal;
    this.registers = registers;
    this.random = random;
    this.client = client;
    this.findings = findings;
  }

  /** The calls on each register; complete once the client's thread has ended. */
  Map<Integer, List<Operation>> histories() {
    return histories;
  }

  /** Once its thread has ended. */
  @Override
  public void close() {
    client.close();
  }

  void callOne() {
    int register = registers.next(random);
    var key = ByteString.copyFromUtf8("r/" + register);
    var value = "%d-%d".formatted(ordinal, sequence++);
    switch (random.nextInt(4)) {
      case 0 -> write(register, key, value);
      case 1 -> swap(register, key, value);
      default -> read(register, key);
    }
    client.rest();
  }

  private void read(int register, ByteString key) {
    var both = RangeRequest.newBuilder().setKey(key).setRangeEnd(key.concat(PAST_TWIN)).build();
    long began = System.nanoTime();
    // A read that failed says nothing and changed nothing.
    client.call(wire -> wire.kv().range(both)).ifPresent(answer -> {
      long ended = System.nanoTime();
      var values = answer.getKvsList().stream().map(kv -> kv.getValue().toStringUtf8()).toList();
      if (!values.isEmpty() && (values.size() != 2 || !values.get(0).equals(values.get(1)))) {
        findings.add(Promise.TRANSACTIONS_ARE_WHOLE, key.toStringUtf8() + " and its twin hold " + values);
      }
      var seen = values.isEmpty() ? Operation.NOTHING : values.getFirst();
      lastSeen.put(register, seen);
      long revision = values.isEmpty() ? 0 : answer.getKvs(0).getModRevision();
      add(register, new Operation(new Operation.Kind.Read(seen), revision, began, ended));
    });
  }

  private void write(int register, ByteString key, String value) {
    change(register, both(key, value), _ -> new Operation.Kind.Write(value), new Operation.Kind.Write(value));
  }

  private void swap(int register, ByteString key, String value) {
    var expected = lastSeen.getOrDefault(register, Operation.NOTHING);
    var compare = Compare.newBuilder().setKey(key).setResult(Compare.CompareResult.EQUAL);
    if (expected.equals(Operation.NOTHING)) {
      compare.setTarget(Compare.CompareTarget.VERSION).setVersion(0);
    } else {
      compare.setTarget(Compare.CompareTarget.VALUE).setValue(ByteString.copyFromUtf8(expected));
    }
    change(register, both(key, value).addCompare(compare),
        answer -> new Operation.Kind.Swap(expected, value, Optional.of(answer.getSucceeded())),
        new Operation.Kind.Swap(expected, value, Optional.empty()));
  }

  private void change(int register, TxnRequest.Builder request, Function<TxnResponse, Operation.Kind> ifKnown,
      Operation.Kind ifUnknown) {
    long began = System.nanoTime();
    var answer = client.call(wire -> wire.kv().txn(request.build()));
    long ended = System.nanoTime();
    add(register, answer
        .map(known -> new Operation(ifKnown.apply(known), known.getHeader().getRevision(), began, ended))
        .orElse(new Operation(ifUnknown, 0, began, Operation.NEVER)));
  }

  private void add(int register, Operation call) {
    histories.computeIfAbsent(register, _ -> new ArrayList<>()).add(call);
  }

  private static TxnRequest.Builder both(ByteString key, String value) {
    return TxnRequest.newBuilder().addSuccess(put(key, value)).addSuccess(put(key.concat(TWIN), value));
  }

  private static RequestOp put(ByteString key, String value) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(value))).build();
  }
}

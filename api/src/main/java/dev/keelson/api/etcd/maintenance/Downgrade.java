package dev.keelson.api.etcd.maintenance;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.call.Backend;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.proto.etcd.DowngradeRequest;
import dev.keelson.api.proto.etcd.DowngradeResponse;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.v2.DowngradeMark;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreeReply;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * {@code Maintenance.Downgrade}, to the releases that report the previous etcd version. They read the data until its
 * format is raised, so enabling a downgrade converts nothing: it keeps the format from rising (decision 0035).
 */
record Downgrade(Backend backend, ClusterVersion version) implements UnaryHandler<DowngradeRequest, DowngradeResponse> {
  private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)(\\.\\d+([-+][\\w.+-]+)?)?");

  @Override
  public CompletableFuture<DowngradeResponse> handle(DowngradeRequest request) {
    return switch (request.getAction()) {
      case VALIDATE -> validate(request.getVersion()).thenApply(this::response);
      case ENABLE -> validate(request.getVersion()).thenCompose(minor -> enable().thenApply(_ -> response(minor)));
      case CANCEL -> change(DowngradeMark.clear(), EtcdError.NO_DOWNGRADE)
          .thenCompose(_ -> version.minor()).thenApply(this::response);
      case UNRECOGNIZED -> CompletableFuture.failedFuture(
          Status.UNKNOWN.withDescription("etcdserver: unknown method").asRuntimeException());
    };
  }

  /** Returns the cluster version if the downgrade is possible. Unlike etcd, allows it during an upgrade. */
  private CompletableFuture<String> validate(String target) {
    var parts = VERSION.matcher(target);
    if (!parts.matches()) {
      return Unary.refused(EtcdError.WRONG_DOWNGRADE_FORMAT);
    }
    if (!ServerVersion.PREVIOUS_MINOR.equals(parts.group(1))) {
      return Unary.refused(EtcdError.INVALID_DOWNGRADE_TARGET);
    }
    return backend.reads().linearizable(() -> backend.store().isDowngrading()).thenCompose(downgrading -> {
      if (downgrading) {
        return Unary.refused(EtcdError.DOWNGRADE_IN_PROGRESS);
      }
      requireOldFormat();
      return version.minor();
    });
  }

  /** Sets the downgrade mark, and clears it again if the format has risen since the validation. */
  private CompletableFuture<Void> enable() {
    return change(DowngradeMark.set(), EtcdError.DOWNGRADE_IN_PROGRESS).thenCompose(_ -> {
      if (backend.store().format() < DataFormat.THIRD) {
        return CompletableFuture.allOf();
      }
      return backend.proposals().submit(new Command.Tree(DowngradeMark.clear())).thenRun(this::requireOldFormat);
    });
  }

  private void requireOldFormat() {
    int format = backend.store().format();
    if (format >= DataFormat.THIRD) {
      var invalid = EtcdError.INVALID_DOWNGRADE_TARGET;
      throw invalid.status().withDescription(invalid.text() + ": the cluster uses data format " + format
          + ", which earlier releases cannot read; restore a backup from before the upgrade").asRuntimeException();
    }
  }

  private CompletableFuture<Void> change(TreeCommand command, EtcdError ifRefused) {
    return backend.proposals().submit(new Command.Tree(command)).thenAccept(reply -> {
      if (reply instanceof Reply.Tree(long _, TreeReply.Refused _)) {
        throw ifRefused.exception();
      }
    });
  }

  private DowngradeResponse response(String minor) {
    return DowngradeResponse.newBuilder()
        .setHeader(backend.headers().at(backend.store().revision())).setVersion(minor).build();
  }
}

package dev.keelson.api.etcd.watch;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.LeaderLoss;
import dev.keelson.api.etcd.metrics.WatchMetrics;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.serving.grpc.message.WireMarshaller;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.store.watch.WatchHub;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;

/** {@code etcdserverpb.Watch}. */
public final class WatchService {
  /** Describes a caller that has no address, for the list of watchers. */
  public static final Attributes.Key<String> CLIENT = Attributes.Key.create("client");

  /** The generated method descriptor, with a marshaller for responses that encode themselves. */
  static final MethodDescriptor<WatchRequest, WireMessage> METHOD = WatchGrpc.getWatchMethod()
      .toBuilder(WatchGrpc.getWatchMethod().getRequestMarshaller(), WireMarshaller.INSTANCE)
      .build();

  private final WatchHub hub;
  private final HeaderBytes headers;
  private final LeaderLoss leaderLoss;
  private final int messageBytesMax;
  private final WatchAuthorizer authorizer;
  private final WatchMetrics metrics;

  private WatchService(
      WatchHub hub, Headers headers, LeaderLoss leaderLoss, int messageBytesMax, WatchAuthorizer authorizer,
      WatchMetrics metrics) {
    this.hub = hub;
    this.headers = new HeaderBytes(headers);
    this.leaderLoss = leaderLoss;
    this.messageBytesMax = messageBytesMax;
    this.authorizer = authorizer;
    this.metrics = metrics;
  }

  /** Creates the service. Responses above {@code messageBytesMax} are fragmented if their watcher allows it. */
  public static ServerServiceDefinition define(
      WatchHub hub, Headers headers, LeaderLoss leaderLoss, int messageBytesMax, WatchAuthorizer authorizer,
      WatchMetrics metrics) {
    var service = new WatchService(hub, headers, leaderLoss, messageBytesMax, authorizer, metrics);
    return ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
        .addMethod(ServerMethodDefinition.create(METHOD, service::start))
        .build();
  }

  private ServerCall.Listener<WatchRequest> start(ServerCall<WatchRequest, WireMessage> call, Metadata metadata) {
    call.sendHeaders(new Metadata());
    call.request(1);
    var stream = new WatchStream(
        call, hub, new ResponseWriter(headers, messageBytesMax), authorizer.of(metadata, call.getAttributes()),
        metrics);
    var requests = new WatchRequestListener(stream, hub, leaderLoss);
    leaderLoss.add(metadata, requests.leaderLost());
    return requests;
  }
}

package dev.keelson.agent.device.podresources;

import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.device.podresources.proto.GetRequest;
import dev.keelson.agent.device.podresources.proto.GetResponse;
import dev.keelson.agent.device.podresources.proto.ListResponse;
import dev.keelson.agent.device.podresources.proto.PodResourcesListerGrpc;
import dev.keelson.agent.grpc.UnixServer;
import dev.keelson.agent.metrics.LabelledCounter;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the pod resources API {@code v1}, and its subset {@code v1alpha1} for older clients. Thread-safe. */
public final class PodResourcesService implements UnixServer.Services {
  private final Supplier<List<Pod>> pods;
  private final Allocations allocations;
  private final DraClaims claims;
  /** The counters, by the suffix of the metric's name. */
  private final Map<String, LabelledCounter> counters = new ConcurrentSkipListMap<>();

  /** @param pods the node's pods that have not terminated */
  public PodResourcesService(Supplier<List<Pod>> pods, Allocations allocations, DraClaims claims) {
    this.pods = pods;
    this.allocations = allocations;
    this.claims = claims;
  }

  @Override
  public List<ServerServiceDefinition> definitions() {
    var listing = new ResponseBuilder(allocations, claims);
    var list = PodResourcesListerGrpc.getListMethod();
    var oldList = list.toBuilder().setFullMethodName("v1alpha1.PodResourcesLister/List").build();
    return List.of(
        ServerServiceDefinition.builder(PodResourcesListerGrpc.SERVICE_NAME)
            .addMethod(method(list, "v1", "list", _ -> list(listing)))
            .addMethod(method(PodResourcesListerGrpc.getGetMethod(), "v1", "get", request -> get(listing, request)))
            .addMethod(method(PodResourcesListerGrpc.getGetAllocatableResourcesMethod(), "v1", "get_allocatable",
                _ -> listing.allocatable()))
            .build(),
        ServerServiceDefinition.builder("v1alpha1.PodResourcesLister")
            .addMethod(method(oldList, "v1alpha1", "list", _ -> list(listing))).build());
  }

  private ListResponse list(ResponseBuilder listing) {
    return ListResponse.newBuilder().addAllPods(pods.get().stream().map(listing::pod).toList()).build();
  }

  private GetResponse get(ResponseBuilder listing, GetRequest request) {
    var name = request.getPodName();
    var namespace = request.getPodNamespace();
    return pods.get().stream().filter(pod -> ObjectKey.of(pod).equals(new ObjectKey(namespace, name)))
        .findFirst().map(pod -> GetResponse.newBuilder().setPod(listing.pod(pod)).build())
        .orElseThrow(() -> Status.UNKNOWN.withDescription("pod " + name + " in namespace " + namespace + " not found")
            .asRuntimeException());
  }

  private <Q, A> ServerMethodDefinition<Q, A> method(
      MethodDescriptor<Q, A> method, String version, String label, Function<Q, A> handler) {
    return ServerMethodDefinition.create(method, ServerCalls.asyncUnaryCall((request, response) -> {
      counter("requests_total", "Requests to the pod resources API.").of(version).increment();
      counter("requests_" + label, "Requests for " + method.getBareMethodName() + ".").of(version).increment();
      var errors = counter("errors_" + label, "Failed requests for " + method.getBareMethodName() + ".").of(version);
      try {
        response.onNext(handler.apply(request));
        response.onCompleted();
      } catch (StatusRuntimeException failed) {
        errors.increment();
        response.onError(failed);
      }
    }));
  }

  private LabelledCounter counter(String name, String help) {
    return counters.computeIfAbsent(name,
        _ -> new LabelledCounter("kubelet_pod_resources_endpoint_" + name, help, "server_api_version"));
  }

  public List<Family> families() {
    return counters.values().stream().map(LabelledCounter::family).toList();
  }
}

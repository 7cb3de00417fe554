package dev.rollcall.server;

import static dev.rollcall.server.TestClient.instance;
import static dev.rollcall.server.TestClient.key;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.rollcall.v1.AccessGrpc;
import dev.rollcall.v1.AddMemberRequest;
import dev.rollcall.v1.CheckAccessRequest;
import dev.rollcall.v1.CheckupRequest;
import dev.rollcall.v1.ClearOverrideRequest;
import dev.rollcall.v1.ClusterGrpc;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.CreateTokenRequest;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.DeleteKeysRequest;
import dev.rollcall.v1.DeleteServiceSpecRequest;
import dev.rollcall.v1.DeregisterRequest;
import dev.rollcall.v1.DiagnoseRequest;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.EditAccessRequest;
import dev.rollcall.v1.ExplainRequest;
import dev.rollcall.v1.GetAccessRequest;
import dev.rollcall.v1.GetInstanceRequest;
import dev.rollcall.v1.GetKeyRequest;
import dev.rollcall.v1.GetServiceSpecRequest;
import dev.rollcall.v1.GrantLeaseRequest;
import dev.rollcall.v1.GuardStatusRequest;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.InitAccessRequest;
import dev.rollcall.v1.KeepAliveRequest;
import dev.rollcall.v1.KeyDelete;
import dev.rollcall.v1.KeyOperation;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.Lifecycle;
import dev.rollcall.v1.ListChangesRequest;
import dev.rollcall.v1.ListHostsRequest;
import dev.rollcall.v1.ListNamespacesRequest;
import dev.rollcall.v1.ListOverridesRequest;
import dev.rollcall.v1.ListRefusalsRequest;
import dev.rollcall.v1.ListServicesRequest;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.LogOutRequest;
import dev.rollcall.v1.MembersRequest;
import dev.rollcall.v1.MoveMemberRequest;
import dev.rollcall.v1.OpenSessionRequest;
import dev.rollcall.v1.OperationsGrpc;
import dev.rollcall.v1.PromoteMemberRequest;
import dev.rollcall.v1.PutHostRequest;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RaiseFeatureLevelRequest;
import dev.rollcall.v1.RangeKeysRequest;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ReleaseGuardRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.v1.RemoveMemberRequest;
import dev.rollcall.v1.ReplaceMemberRequest;
import dev.rollcall.v1.ResolveAtRequest;
import dev.rollcall.v1.ResolveRequest;
import dev.rollcall.v1.RevokeLeaseRequest;
import dev.rollcall.v1.SaveSnapshotRequest;
import dev.rollcall.v1.ServiceSpec;
import dev.rollcall.v1.SetLifecycleRequest;
import dev.rollcall.v1.SetOverrideRequest;
import dev.rollcall.v1.StatusRequest;
import dev.rollcall.v1.TrafficRequest;
import dev.rollcall.v1.TransactRequest;
import dev.rollcall.v1.TransferLeadershipRequest;
import dev.rollcall.v1.UpdateRequest;
import dev.rollcall.v1.WatchRequest;
import io.envoyproxy.envoy.service.discovery.v3.AggregatedDiscoveryServiceGrpc;
import io.envoyproxy.envoy.service.discovery.v3.DeltaDiscoveryRequest;
import io.envoyproxy.envoy.service.discovery.v3.DiscoveryRequest;
import io.envoyproxy.envoy.service.endpoint.v3.EndpointDiscoveryServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sample requests for each method that clients may call, with the access that each needs. */
final class MethodSamples {
  private MethodSamples() {}

  /** The result for a token whose only right is to read another service. */
  enum AccessNeed {
    /** The method refuses this token. */
    REFUSED,
    /** The method accepts every token. It may omit data that the caller may not read. */
    ALLOWED,
    /** The method needs no token, for example because it creates one. */
    OPEN
  }

  record Sample(Message request, AccessNeed accessNeed) {}

  /** The services whose methods are in {@link #all}. */
  static final List<ServiceDescriptor> SERVICES =
      Stream.concat(
              EtcdSamples.SERVICES.stream(),
              Stream.of(
                  RegistrationGrpc.getServiceDescriptor(),
                  DiscoveryGrpc.getServiceDescriptor(),
                  KeysGrpc.getServiceDescriptor(),
                  OperationsGrpc.getServiceDescriptor(),
                  HostsGrpc.getServiceDescriptor(),
                  ClusterGrpc.getServiceDescriptor(),
                  AccessGrpc.getServiceDescriptor(),
                  AggregatedDiscoveryServiceGrpc.getServiceDescriptor(),
                  EndpointDiscoveryServiceGrpc.getServiceDescriptor()))
          .toList();

  /** Returns a sample for each method. */
  static Map<MethodDescriptor<?, ?>, Sample> all() {
    var methods = new LinkedHashMap<MethodDescriptor<?, ?>, Sample>();
    registration(methods);
    discovery(methods);
    keys(methods);
    operations(methods);
    hosts(methods);
    cluster(methods);
    put(
        methods,
        AccessGrpc.getInitAccessMethod(),
        InitAccessRequest.getDefaultInstance(),
        AccessNeed.OPEN);
    put(methods, AccessGrpc.getGetAccessMethod(), GetAccessRequest.getDefaultInstance());
    put(
        methods,
        AccessGrpc.getEditAccessMethod(),
        EditAccessRequest.newBuilder().setDeleteRole("unknown").build());
    put(
        methods,
        AccessGrpc.getCreateTokenMethod(),
        CreateTokenRequest.newBuilder().setRole("unknown").build());
    put(methods, AccessGrpc.getListRefusalsMethod(), ListRefusalsRequest.getDefaultInstance());
    methods.putAll(EtcdSamples.all());
    xds(methods);
    return methods;
  }

  private static void xds(Map<MethodDescriptor<?, ?>, Sample> methods) {
    var stateOfTheWorld =
        DiscoveryRequest.newBuilder()
            .setTypeUrl("type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment")
            .addResourceNames("orders")
            .build();
    var delta =
        DeltaDiscoveryRequest.newBuilder()
            .setTypeUrl(stateOfTheWorld.getTypeUrl())
            .addResourceNamesSubscribe("orders")
            .build();
    put(
        methods,
        AggregatedDiscoveryServiceGrpc.getStreamAggregatedResourcesMethod(),
        stateOfTheWorld);
    put(methods, AggregatedDiscoveryServiceGrpc.getDeltaAggregatedResourcesMethod(), delta);
    put(methods, EndpointDiscoveryServiceGrpc.getStreamEndpointsMethod(), stateOfTheWorld);
    put(methods, EndpointDiscoveryServiceGrpc.getDeltaEndpointsMethod(), delta);
    // The method is not implemented.
    put(
        methods,
        EndpointDiscoveryServiceGrpc.getFetchEndpointsMethod(),
        stateOfTheWorld,
        AccessNeed.OPEN);
  }

  private static void cluster(Map<MethodDescriptor<?, ?>, Sample> methods) {
    var node = ByteString.copyFrom(new byte[16]);
    put(
        methods,
        ClusterGrpc.getStatusMethod(),
        StatusRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        ClusterGrpc.getMembersMethod(),
        MembersRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        ClusterGrpc.getCheckupMethod(),
        CheckupRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        ClusterGrpc.getTrafficMethod(),
        TrafficRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(methods, ClusterGrpc.getDiagnoseMethod(), DiagnoseRequest.getDefaultInstance());
    put(
        methods,
        ClusterGrpc.getAddMemberMethod(),
        AddMemberRequest.newBuilder().setPeerAddress("127.0.0.1:1").build());
    put(
        methods,
        ClusterGrpc.getReplaceMemberMethod(),
        ReplaceMemberRequest.newBuilder().setOldNodeId(node).setPeerAddress("127.0.0.1:1").build());
    put(
        methods,
        ClusterGrpc.getMoveMemberMethod(),
        MoveMemberRequest.newBuilder()
            .setNodeId(node)
            .setPeerAddress("127.0.0.1:1")
            .setClientAddress("127.0.0.1:2")
            .build());
    put(
        methods,
        ClusterGrpc.getRemoveMemberMethod(),
        RemoveMemberRequest.newBuilder().setNodeId(node).build());
    put(
        methods,
        ClusterGrpc.getPromoteMemberMethod(),
        PromoteMemberRequest.newBuilder().setNodeId(node).build());
    put(
        methods,
        ClusterGrpc.getTransferLeadershipMethod(),
        TransferLeadershipRequest.newBuilder().setNodeId(node).build());
    put(
        methods,
        ClusterGrpc.getRaiseFeatureLevelMethod(),
        RaiseFeatureLevelRequest.newBuilder().setLevel(2).build());
    put(methods, ClusterGrpc.getSaveSnapshotMethod(), SaveSnapshotRequest.getDefaultInstance());
    put(
        methods,
        AccessGrpc.getCheckAccessMethod(),
        CheckAccessRequest.getDefaultInstance(),
        AccessNeed.OPEN);
    put(
        methods,
        AccessGrpc.getLogInMethod(),
        LogInRequest.newBuilder().setName("ann").build(),
        AccessNeed.OPEN);
    put(methods, AccessGrpc.getLogOutMethod(), LogOutRequest.getDefaultInstance(), AccessNeed.OPEN);
  }

  private static void registration(Map<MethodDescriptor<?, ?>, Sample> methods) {
    put(
        methods,
        RegistrationGrpc.getRegisterMethod(),
        RegisterRequest.newBuilder()
            .addInstances(instance("orders", "o-2"))
            .setTtlMillis(60_000)
            .build());
    put(
        methods,
        RegistrationGrpc.getUpdateMethod(),
        UpdateRequest.newBuilder().setKey(key("orders", "o-1")).setWeight(5).build());
    put(
        methods,
        RegistrationGrpc.getSetLifecycleMethod(),
        SetLifecycleRequest.newBuilder()
            .setKey(key("orders", "o-1"))
            .setLifecycle(Lifecycle.LIFECYCLE_ACTIVE)
            .build());
    put(
        methods,
        RegistrationGrpc.getDeregisterMethod(),
        DeregisterRequest.newBuilder().setKey(key("orders", "o-9")).build());
    put(
        methods,
        RegistrationGrpc.getGrantLeaseMethod(),
        GrantLeaseRequest.newBuilder().setTtlMillis(60_000).build());
    put(
        methods,
        RegistrationGrpc.getRevokeLeaseMethod(),
        RevokeLeaseRequest.newBuilder().setLeaseId(99).build());
    put(
        methods,
        RegistrationGrpc.getOpenSessionMethod(),
        OpenSessionRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        RegistrationGrpc.getKeepAliveMethod(),
        KeepAliveRequest.newBuilder().addLeaseIds(1).build());
  }

  private static void discovery(Map<MethodDescriptor<?, ?>, Sample> methods) {
    put(
        methods,
        DiscoveryGrpc.getResolveMethod(),
        ResolveRequest.newBuilder().setService("orders").build());
    put(
        methods,
        DiscoveryGrpc.getGetInstanceMethod(),
        GetInstanceRequest.newBuilder().setKey(key("orders", "o-1")).build());
    put(
        methods,
        DiscoveryGrpc.getListNamespacesMethod(),
        ListNamespacesRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        DiscoveryGrpc.getListServicesMethod(),
        ListServicesRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        DiscoveryGrpc.getExplainMethod(),
        ExplainRequest.newBuilder().setKey(key("orders", "o-1")).build());
    put(
        methods,
        DiscoveryGrpc.getListChangesMethod(),
        ListChangesRequest.newBuilder().setService("orders").build());
    put(
        methods,
        DiscoveryGrpc.getResolveAtMethod(),
        ResolveAtRequest.newBuilder()
            .setLookup(ResolveRequest.newBuilder().setService("orders"))
            .setAtRevision(1)
            .build());
    put(
        methods,
        DiscoveryGrpc.getWatchMethod(),
        WatchRequest.newBuilder()
            .setCreate(CreateWatch.newBuilder().setWatchId(1).setService("orders"))
            .build());
  }

  private static void keys(Map<MethodDescriptor<?, ?>, Sample> methods) {
    put(methods, KeysGrpc.getGetKeyMethod(), GetKeyRequest.newBuilder().setKey("a").build());
    put(methods, KeysGrpc.getRangeKeysMethod(), RangeKeysRequest.getDefaultInstance());
    put(methods, KeysGrpc.getPutKeyMethod(), PutKeyRequest.newBuilder().setKey("a").build());
    put(
        methods,
        KeysGrpc.getDeleteKeysMethod(),
        DeleteKeysRequest.newBuilder().setKey("a").build());
    put(
        methods,
        KeysGrpc.getTransactMethod(),
        TransactRequest.newBuilder()
            .addSuccess(KeyOperation.newBuilder().setDelete(KeyDelete.newBuilder().setKey("a")))
            .build());
  }

  private static void operations(Map<MethodDescriptor<?, ?>, Sample> methods) {
    put(
        methods,
        OperationsGrpc.getSetOverrideMethod(),
        SetOverrideRequest.newBuilder()
            .setKey(key("orders", "o-1"))
            .setStatus(dev.rollcall.v1.Status.STATUS_UP)
            .setActor("x")
            .build());
    put(
        methods,
        OperationsGrpc.getClearOverrideMethod(),
        ClearOverrideRequest.newBuilder().setKey(key("orders", "o-1")).build());
    put(
        methods,
        OperationsGrpc.getListOverridesMethod(),
        ListOverridesRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        OperationsGrpc.getPutServiceSpecMethod(),
        PutServiceSpecRequest.newBuilder()
            .setSpec(ServiceSpec.newBuilder().setService("orders"))
            .build());
    put(
        methods,
        OperationsGrpc.getGetServiceSpecMethod(),
        GetServiceSpecRequest.newBuilder().setService("orders").build());
    put(
        methods,
        OperationsGrpc.getDeleteServiceSpecMethod(),
        DeleteServiceSpecRequest.newBuilder().setService("orders").build());
    put(
        methods,
        OperationsGrpc.getGuardStatusMethod(),
        GuardStatusRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
    put(
        methods,
        OperationsGrpc.getReleaseGuardMethod(),
        ReleaseGuardRequest.newBuilder().setActor("x").build());
  }

  private static void hosts(Map<MethodDescriptor<?, ?>, Sample> methods) {
    var request =
        PutHostRequest.newBuilder()
            .setHost(Host.newBuilder().setName("h").addLeaseIds(1))
            .addServices(ConsulService.newBuilder().setName("pay").setId("s"));
    put(methods, HostsGrpc.getPutHostMethod(), request.build());
    put(
        methods,
        HostsGrpc.getRemoveHostMethod(),
        RemoveHostRequest.newBuilder().setName("h").build());
    put(
        methods,
        HostsGrpc.getListHostsMethod(),
        ListHostsRequest.getDefaultInstance(),
        AccessNeed.ALLOWED);
  }

  private static void put(
      Map<MethodDescriptor<?, ?>, Sample> methods, MethodDescriptor<?, ?> method, Message request) {
    put(methods, method, request, AccessNeed.REFUSED);
  }

  private static void put(
      Map<MethodDescriptor<?, ?>, Sample> methods,
      MethodDescriptor<?, ?> method,
      Message request,
      AccessNeed accessNeed) {
    methods.put(method, new Sample(request, accessNeed));
  }
}

package dev.rollcall.server.gateway.rest;

import static dev.rollcall.server.gateway.rest.JsonMethods.key;
import static dev.rollcall.server.gateway.rest.JsonMethods.mergeWithoutKey;
import static dev.rollcall.server.gateway.rest.JsonMethods.requireSame;
import static dev.rollcall.server.gateway.rest.JsonMethods.setAll;
import static dev.rollcall.server.gateway.rest.JsonMethods.variable;
import static dev.rollcall.server.gateway.rest.JsonMethods.with;

import dev.rollcall.server.discovery.DiscoveryService;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.spi.NodeMessages;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.hosts.HostsService;
import dev.rollcall.server.operations.OperationsService;
import dev.rollcall.server.registration.RegistrationService;
import dev.rollcall.v1.AccessGrpc;
import dev.rollcall.v1.CheckAccessRequest;
import dev.rollcall.v1.ClearOverrideRequest;
import dev.rollcall.v1.DeleteServiceSpecRequest;
import dev.rollcall.v1.DiscoveryGrpc;
import dev.rollcall.v1.ExplainRequest;
import dev.rollcall.v1.GetServiceSpecRequest;
import dev.rollcall.v1.Grant;
import dev.rollcall.v1.GuardStatusRequest;
import dev.rollcall.v1.HostsGrpc;
import dev.rollcall.v1.ListHostsRequest;
import dev.rollcall.v1.ListOverridesRequest;
import dev.rollcall.v1.Locality;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.LogOutRequest;
import dev.rollcall.v1.OperationsGrpc;
import dev.rollcall.v1.PutServiceSpecRequest;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.ReleaseGuardRequest;
import dev.rollcall.v1.RemoveHostRequest;
import dev.rollcall.v1.ServiceSpec;
import dev.rollcall.v1.SetLifecycleRequest;
import dev.rollcall.v1.SetOverrideRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The routes for operators: explanations, drains, overrides, specs, the guard, hosts, log-ins. */
final class OperatorRoutes {
  private static final String OVERRIDE = RestRoutes.INSTANCE + "/override";
  private static final String SPEC = "/v1/services/{service}/spec";

  /** The path of log-ins, which return a token for a name and a password. */
  static final List<String> LOG_IN = List.of("v1", "login");

  static final List<String> LOG_OUT = List.of("v1", "logout");

  private static final Set<String> WANTED = Set.of("right", "namespace", "name");

  private final JsonMethods methods;
  private final RegistrationService registration;
  private final DiscoveryService discovery;
  private final OperationsService operations;
  private final HostsService hosts;
  private final NodeMessages node;

  OperatorRoutes(NodeParts parts, JsonMethods methods) {
    this.methods = methods;
    registration = parts.own().registration();
    discovery = parts.own().discovery();
    operations = parts.own().operations();
    hosts = parts.own().hosts();
    node = parts.node();
  }

  List<Route> routes() {
    return List.of(
        Route.of(
            "GET",
            RestRoutes.INSTANCE + "/explain",
            with(
                with(RestRoutes.CONSISTENCY, RestRoutes.NEAR.toArray(String[]::new)),
                "namespace",
                "filter",
                "subset",
                "endpoint"),
            this::explain),
        Route.of(
            "PUT", RestRoutes.INSTANCE + "/lifecycle", Set.of("namespace"), this::setLifecycle),
        Route.of("PUT", OVERRIDE, Set.of("namespace"), this::setOverride),
        Route.of("DELETE", OVERRIDE, Set.of("namespace"), this::clearOverride),
        Route.of(
            "GET",
            "/v1/overrides",
            with(RestRoutes.CONSISTENCY, "namespace", "page_size", "page_token"),
            this::listOverrides),
        Route.of("GET", SPEC, with(RestRoutes.CONSISTENCY, "namespace"), this::getSpec),
        Route.of("PUT", SPEC, Set.of("namespace", "expected_revision"), this::putSpec),
        Route.of("DELETE", SPEC, Set.of("namespace", "expected_revision"), this::deleteSpec),
        Route.of("GET", "/v1/guard", with(RestRoutes.CONSISTENCY, "namespace"), this::guard),
        Route.of("POST", "/v1/guard/release", Set.of(), this::releaseGuard),
        Route.of("GET", "/v1/hosts", Set.of("namespace", "silent_only", "after"), this::listHosts),
        Route.of(
            "DELETE",
            "/v1/hosts/{host}",
            Set.of("namespace", "silent_since_millis"),
            this::removeHost),
        Route.of("GET", "/v1/access/check", with(WANTED, "role"), this::checkAccess),
        Route.of("POST", "/" + String.join("/", LOG_IN), Set.of(), this::logIn),
        Route.of("POST", "/" + String.join("/", LOG_OUT), Set.of(), this::logOut));
  }

  private HttpAnswer explain(HttpCall call, Map<String, String> path) {
    var request = ExplainRequest.newBuilder().setKey(key(call, path));
    setAll(request, call, "filter", "subset", "endpoint");
    var near = Locality.newBuilder();
    setAll(near, call, RestRoutes.NEAR.toArray(String[]::new));
    request.setNear(near);
    ConsistencyQuery.of(call).ifPresent(request::setConsistency);
    return methods.answer(
        call, DiscoveryGrpc.getExplainMethod(), discovery::explain, request.build());
  }

  private HttpAnswer setLifecycle(HttpCall call, Map<String, String> path) {
    var request = SetLifecycleRequest.newBuilder();
    mergeWithoutKey(call, request);
    request.setKey(key(call, path));
    return methods.answer(
        call,
        RegistrationGrpc.getSetLifecycleMethod(),
        registration::setLifecycle,
        request.build());
  }

  private HttpAnswer setOverride(HttpCall call, Map<String, String> path) {
    var request = SetOverrideRequest.newBuilder();
    mergeWithoutKey(call, request);
    request.setKey(key(call, path));
    return methods.answer(
        call, OperationsGrpc.getSetOverrideMethod(), operations::setOverride, request.build());
  }

  private HttpAnswer clearOverride(HttpCall call, Map<String, String> path) {
    return methods.answer(
        call,
        OperationsGrpc.getClearOverrideMethod(),
        operations::clearOverride,
        ClearOverrideRequest.newBuilder().setKey(key(call, path)).build());
  }

  private HttpAnswer listOverrides(HttpCall call, Map<String, String> path) {
    var request = ListOverridesRequest.newBuilder();
    setAll(request, call, "namespace", "page_size", "page_token");
    ConsistencyQuery.of(call).ifPresent(request::setConsistency);
    return methods.answer(
        call, OperationsGrpc.getListOverridesMethod(), operations::listOverrides, request.build());
  }

  private HttpAnswer getSpec(HttpCall call, Map<String, String> path) {
    var request = GetServiceSpecRequest.newBuilder().setService(variable(path, "service"));
    setAll(request, call, "namespace");
    ConsistencyQuery.of(call).ifPresent(request::setConsistency);
    return methods.answer(
        call,
        OperationsGrpc.getGetServiceSpecMethod(),
        operations::getServiceSpec,
        request.build());
  }

  private HttpAnswer putSpec(HttpCall call, Map<String, String> path) {
    var spec = ServiceSpec.newBuilder();
    ProtoJson.merge(call, spec);
    requireSame("namespace", spec.getNamespace(), call.query("namespace").orElse(""));
    requireSame("service", spec.getService(), variable(path, "service"));
    setAll(spec, call, "namespace");
    var request =
        PutServiceSpecRequest.newBuilder().setSpec(spec.setService(variable(path, "service")));
    setAll(request, call, "expected_revision");
    return methods.answer(
        call,
        OperationsGrpc.getPutServiceSpecMethod(),
        operations::putServiceSpec,
        request.build());
  }

  private HttpAnswer deleteSpec(HttpCall call, Map<String, String> path) {
    var request = DeleteServiceSpecRequest.newBuilder().setService(variable(path, "service"));
    setAll(request, call, "namespace", "expected_revision");
    return methods.answer(
        call,
        OperationsGrpc.getDeleteServiceSpecMethod(),
        operations::deleteServiceSpec,
        request.build());
  }

  private HttpAnswer guard(HttpCall call, Map<String, String> path) {
    var request = GuardStatusRequest.newBuilder();
    setAll(request, call, "namespace");
    ConsistencyQuery.of(call).ifPresent(request::setConsistency);
    return methods.answer(
        call, OperationsGrpc.getGuardStatusMethod(), operations::guardStatus, request.build());
  }

  private HttpAnswer releaseGuard(HttpCall call, Map<String, String> path) {
    var request = ReleaseGuardRequest.newBuilder();
    ProtoJson.merge(call, request);
    return methods.answer(
        call, OperationsGrpc.getReleaseGuardMethod(), operations::releaseGuard, request.build());
  }

  private HttpAnswer listHosts(HttpCall call, Map<String, String> path) {
    var request = ListHostsRequest.newBuilder();
    setAll(request, call, "namespace", "silent_only", "after");
    return methods.answer(call, HostsGrpc.getListHostsMethod(), hosts::listHosts, request.build());
  }

  private HttpAnswer removeHost(HttpCall call, Map<String, String> path) {
    var request = RemoveHostRequest.newBuilder().setName(variable(path, "host"));
    setAll(request, call, "namespace", "silent_since_millis");
    return methods.answer(
        call, HostsGrpc.getRemoveHostMethod(), hosts::removeHost, request.build());
  }

  private HttpAnswer checkAccess(HttpCall call, Map<String, String> path) {
    var request = CheckAccessRequest.newBuilder();
    setAll(request, call, "role");
    if (WANTED.stream().anyMatch(name -> call.query(name).isPresent())) {
      var wanted = Grant.newBuilder();
      setAll(wanted, call, WANTED.toArray(String[]::new));
      request.setWanted(wanted);
    }
    return methods.answer(
        call, AccessGrpc.getCheckAccessMethod(), node.checkAccess()::apply, request.build());
  }

  private HttpAnswer logIn(HttpCall call, Map<String, String> path) {
    var request = LogInRequest.newBuilder();
    ProtoJson.merge(call, request);
    return methods.answer(call, AccessGrpc.getLogInMethod(), node.logIn()::apply, request.build());
  }

  private HttpAnswer logOut(HttpCall call, Map<String, String> path) {
    return methods.answer(
        call,
        AccessGrpc.getLogOutMethod(),
        node.logOut()::apply,
        LogOutRequest.getDefaultInstance());
  }
}

package dev.rollcall.server.gateway.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import dev.rollcall.server.api.UnaryMethod;
import dev.rollcall.server.gateway.http.BodyMemory;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRoutes;
import dev.rollcall.server.gateway.http.WatchInbox;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Credential;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.instance.InvalidRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** etcd's services as JSON, below {@code /v3}. */
final class EtcdRoutes implements HttpRoutes {
  private static final String PROTOCOL = "etcd";
  private static final String PREFIX = "v3";
  private static final String WATCH = "watch";

  /** A larger response to a range is printed key by key, while the client reads it. */
  private static final int PRINTED_BYTES_MAX = 1 << 20;

  /** After this time without an event, a watch checks whether its client is still there. */
  private static final long SILENCE_SECONDS = 10;

  /** Omits default values, as etcd does: clients test whether a field is present. */
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  /** Accepts both spellings of field names, since some clients mix them in one body. */
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  private final RequestHandler handler;
  private final EtcdServices services;
  private final Map<String, Method<?, ?>> methods = new LinkedHashMap<>();

  private record Method<Q extends Message, A extends Message>(
      Q request, UnaryMethod<Q, A> body, boolean isStream) {
    @SuppressWarnings("unchecked") // made from its builder
    A answer(Call call, HttpCall http) {
      return body.answer(call, (Q) read(http, request.newBuilderForType()).build()).join();
    }
  }

  /** Creates the routes. They call the same services as gRPC. */
  EtcdRoutes(EtcdServices services, RequestHandler handler) {
    this.handler = handler;
    this.services = services;
    add("kv/range", RangeRequest.getDefaultInstance(), services.keys::range);
    add("kv/put", PutRequest.getDefaultInstance(), services.keys::put);
    add("kv/deleterange", DeleteRangeRequest.getDefaultInstance(), services.keys::delete);
    add("kv/txn", TxnRequest.getDefaultInstance(), services.keys::transact);
    add("kv/compaction", CompactionRequest.getDefaultInstance(), services.keys::compact);
    add("lease/grant", LeaseGrantRequest.getDefaultInstance(), services.leases::grant);
    add("lease/revoke", LeaseRevokeRequest.getDefaultInstance(), services.leases::revoke);
    add("kv/lease/revoke", LeaseRevokeRequest.getDefaultInstance(), services.leases::revoke);
    add(
        "lease/timetolive",
        LeaseTimeToLiveRequest.getDefaultInstance(),
        services.leases::timeToLive);
    add(
        "kv/lease/timetolive",
        LeaseTimeToLiveRequest.getDefaultInstance(),
        services.leases::timeToLive);
    methods.put(
        "lease/keepalive",
        new Method<>(LeaseKeepAliveRequest.getDefaultInstance(), services.leases::keepAlive, true));
    add("cluster/member/list", MemberListRequest.getDefaultInstance(), services.members::list);
    add("maintenance/status", StatusRequest.getDefaultInstance(), services.members::status);
    add("auth/authenticate", AuthenticateRequest.getDefaultInstance(), services::authenticate);
  }

  private <Q extends Message, A extends Message> void add(
      String path, Q request, UnaryMethod<Q, A> body) {
    methods.put(path, new Method<>(request, body, false));
  }

  @Override
  public boolean isLogIn(HttpCall call) {
    return call.path().equals(List.of(PREFIX, "auth", "authenticate"));
  }

  @Override
  public Optional<Call> registryCall(HttpCall call) {
    return isOwn(call) ? Optional.of(withBareToken(call)) : Optional.empty();
  }

  @Override
  public Optional<HttpAnswer> refusal(HttpCall call, Refusal refusal) {
    return isOwn(call) ? Optional.of(refusal(EtcdErrors.of(refusal))) : Optional.empty();
  }

  private boolean isOwn(HttpCall call) {
    return name(call).equals(WATCH) || methods.containsKey(name(call));
  }

  /** Returns the path below the prefix; empty for other paths. */
  private static String name(HttpCall call) {
    List<String> path = call.path();
    return path.isEmpty() || !path.getFirst().equals(PREFIX)
        ? ""
        : String.join("/", path.subList(1, path.size()));
  }

  @Override
  public Optional<HttpAnswer> answer(HttpCall call) {
    if (call.path().equals(List.of("version"))) {
      return Optional.of(
          HttpAnswer.of(
              200,
              HttpAnswer.JSON,
              "{\"etcdserver\":\"%1$s\",\"etcdcluster\":\"%1$s\"}".formatted(EtcdMembers.VERSION)));
    }
    if (!isOwn(call)) {
      return Optional.empty();
    }
    Method<?, ?> method = methods.get(name(call));
    if (!call.method().equals("POST")) {
      return Optional.of(refusal(new EtcdRefusal(Status.Code.UNIMPLEMENTED, "use POST")));
    }
    try {
      return Optional.of(method == null ? watch(call) : answer(call, method));
    } catch (CompletionException | EtcdRefusal | InvalidRequest e) {
      return Optional.of(refusal(EtcdErrors.of(e)));
    }
  }

  private static HttpAnswer answer(HttpCall call, Method<?, ?> method) {
    Message answer = method.answer(withBareToken(call), call);
    if (answer instanceof RangeResponse range && range.getSerializedSize() > PRINTED_BYTES_MAX) {
      return HttpAnswer.stream(HttpAnswer.JSON, out -> write(range, out));
    }
    String json = print(answer);
    return HttpAnswer.of(
        200, HttpAnswer.JSON, method.isStream() ? "{\"result\":%s}\n".formatted(json) : json);
  }

  private static void write(RangeResponse range, OutputStream response) throws IOException {
    var out = new BufferedOutputStream(response);
    String withoutKeys = print(range.toBuilder().clearKvs());
    String before = withoutKeys.substring(0, withoutKeys.length() - 1) + ",\"kvs\":[";
    for (KeyValue key : range.getKvsList()) {
      out.write((before + print(key)).getBytes(UTF_8));
      before = ",";
    }
    out.write("]}".getBytes(UTF_8));
    out.flush();
  }

  /** Returns the caller. The header may contain its token without a scheme such as Bearer. */
  private static Call withBareToken(HttpCall call) {
    Call registryCall = call.registryCall(PROTOCOL);
    return call.header("Authorization")
        .map(String::strip)
        .filter(token -> !token.isEmpty() && token.indexOf(' ') < 0)
        .map(token ->
            new Call(
                registryCall.caller().withCredential(Credential.ofToken(token)),
                registryCall.deadlineNanos()))
        .orElse(registryCall);
  }

  private static Message.Builder read(HttpCall call, Message.Builder into) {
    BodyMemory.reserveJson(call);
    try {
      PARSER.merge(new String(call.body(), UTF_8), into);
      return into;
    } catch (InvalidProtocolBufferException e) {
      throw new EtcdRefusal(
          Status.Code.INVALID_ARGUMENT,
          String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
    }
  }

  private static String print(MessageOrBuilder message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("only messages with an Any can fail", e);
    }
  }

  private static HttpAnswer refusal(EtcdRefusal refusal) {
    var json = new JsonObject();
    String text = String.valueOf(refusal.getMessage());
    json.addProperty("error", text);
    json.addProperty("message", text);
    json.addProperty("code", refusal.code().value());
    return HttpAnswer.of(status(refusal.code()), HttpAnswer.JSON, json.toString());
  }

  private static int status(Status.Code code) {
    return switch (code) {
      case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case RESOURCE_EXHAUSTED -> 429;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE -> 503;
      case DEADLINE_EXCEEDED -> 504;
      default -> 500;
    };
  }

  private HttpAnswer watch(HttpCall call) {
    var request = (WatchRequest) read(call, WatchRequest.newBuilder()).build();
    if (!request.hasCreateRequest()) {
      throw new EtcdRefusal(Status.Code.INVALID_ARGUMENT, "a watch needs a create_request");
    }
    WatchTranslation translation = services.watches();
    var watch =
        new WatchInbox(
            handler,
            withBareToken(call).caller(),
            translation.create(request.getCreateRequest(), watchId(call)));
    return HttpAnswer.stream(HttpAnswer.JSON, new Events(watch, translation));
  }

  /** Reads the field {@code watch_id}, which the generated messages do not have; 0 if absent. */
  private static long watchId(HttpCall call) {
    JsonObject body = JsonParser.parseString(new String(call.body(), UTF_8)).getAsJsonObject();
    JsonElement id =
        field(body, "create_request", "createRequest")
            .flatMap(create -> field(create.getAsJsonObject(), "watch_id", "watchId"))
            .orElse(new JsonPrimitive(0));
    try {
      return Long.parseLong(id.isJsonPrimitive() ? id.getAsString() : "");
    } catch (NumberFormatException e) {
      throw new EtcdRefusal(Status.Code.INVALID_ARGUMENT, "watch_id must be a whole number");
    }
  }

  private static Optional<JsonElement> field(JsonObject object, String... names) {
    return Stream.of(names)
        .map(object::get)
        .filter(it -> it != null && !it.isJsonNull())
        .findFirst();
  }

  /** The responses of a watch, one in each line. */
  private record Events(WatchInbox watch, WatchTranslation translation)
      implements HttpAnswer.Streamed {
    @Override
    public void writeTo(OutputStream out) throws IOException, InterruptedException {
      writeTo(out, () -> false);
    }

    @Override
    public void writeTo(OutputStream out, HttpAnswer.Client client)
        throws IOException, InterruptedException {
      boolean isOver = false;
      while (!isOver) {
        try {
          var next = watch.next(SILENCE_SECONDS);
          isOver = next.isEmpty();
          if (next.isPresent()) {
            for (WatchResponse answer : translation.toEtcd(next.get())) {
              out.write("{\"result\":%s}\n".formatted(print(answer)).getBytes(UTF_8));
              isOver |= answer.getCanceled();
            }
          }
        } catch (TimeoutException e) {
          isOver = client.isGone(); // clients parse even a line break as JSON
        } catch (EtcdRefusal e) {
          isOver = true; // the client reconnects
        }
        out.flush();
      }
    }

    @Override
    public void close() {
      watch.close();
    }
  }
}

package dev.rollcall.server.gateway.spi;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Call;
import dev.rollcall.v1.CheckAccessRequest;
import dev.rollcall.v1.CheckAccessResponse;
import dev.rollcall.v1.CheckupResponse;
import dev.rollcall.v1.LogInRequest;
import dev.rollcall.v1.LogInResponse;
import dev.rollcall.v1.LogOutRequest;
import dev.rollcall.v1.LogOutResponse;
import dev.rollcall.v1.MembersResponse;
import dev.rollcall.v1.StatusResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The ids of a node, and functions that report its state and check callers, for protocols that
 * convert these messages.
 *
 * @param clusterId the id of the cluster: 16 bytes, like that of the node
 * @param historyId the history that revisions belong to
 * @param term returns the node's current Raft term
 * @param stateBytes returns the size of the node's state on disk
 * @param logIn returns a token for a name and a password
 * @param logOut revokes the token of the caller's login
 * @param checkAccess returns the rights of the caller
 * @param hasTls whether the port for clients uses TLS
 */
public record NodeMessages(
    ByteString clusterId,
    ByteString nodeId,
    ByteString historyId,
    LongSupplier term,
    LongSupplier stateBytes,
    Function<Call, CompletableFuture<StatusResponse>> status,
    Function<Call, CompletableFuture<MembersResponse>> members,
    Function<Call, CompletableFuture<CheckupResponse>> checkup,
    BiFunction<Call, LogInRequest, CompletableFuture<LogInResponse>> logIn,
    BiFunction<Call, LogOutRequest, CompletableFuture<LogOutResponse>> logOut,
    BiFunction<Call, CheckAccessRequest, CompletableFuture<CheckAccessResponse>> checkAccess,
    boolean hasTls) {}

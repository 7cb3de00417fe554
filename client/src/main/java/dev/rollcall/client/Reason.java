package dev.rollcall.client;

import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The reason why a request failed. The client itself sets {@link #UNREACHABLE} and {@link #OTHER}.
 */
public enum Reason {
  /** The namespace, service name or instance id is not valid. */
  INVALID_NAME,
  /** An instance needs at least one endpoint. */
  ENDPOINT_REQUIRED,
  /** More than 16 endpoints. */
  TOO_MANY_ENDPOINTS,
  /** The host, port, protocol or name of an endpoint is not valid. */
  INVALID_ENDPOINT,
  /** Metadata over 64 pairs or 16 KiB, or a metadata key that is not valid. */
  METADATA_TOO_LARGE,
  /** More than 64 tags, or a tag outside 1 to 128 bytes. */
  INVALID_TAGS,
  /** Weight over 65535. */
  INVALID_WEIGHT,
  /** TTL below 1 s or over 24 h. */
  TTL_OUT_OF_RANGE,
  /** The encoded record is over 64 KiB. */
  RECORD_TOO_LARGE,
  /** The request is over 1.5 MiB. */
  REQUEST_TOO_LARGE,
  /** A key over 1,024 bytes, empty, or with control characters. */
  INVALID_KEY,
  /** A value over 512 KiB. */
  VALUE_TOO_LARGE,
  /** No such key. */
  KEY_NOT_FOUND,
  /** One request would delete or read more keys than the limits allow. */
  TOO_MANY_KEYS,
  /** The stream, the connection or the node has reached its limit of watches. */
  TOO_MANY_WATCHES,
  /** The filter has a syntax error, is too long, or is nested too deeply. */
  INVALID_FILTER,
  /** The request breaks a rule that has no reason of its own; the message describes the rule. */
  INVALID_REQUEST,
  /** No such instance. */
  INSTANCE_NOT_FOUND,
  /** No such lease: it expired, was revoked, or never existed. */
  LEASE_NOT_FOUND,
  /** A later registration of the instance exists or existed. */
  STALE_INCARNATION,
  /**
   * The client has already acknowledged the outcome of this write, or the registry has dropped it;
   * the write is not executed again.
   */
  REQUEST_TOO_OLD,
  /** The client session has ended. */
  SESSION_EXPIRED,
  /** The lease already has 1,000 instances, or as many keys as the limits allow. */
  LEASE_FULL,
  /** The node has too many requests in flight. */
  OVERLOADED,
  /** The leader's disk is nearly full: writes that add data are refused until there is space. */
  DISK_LOW,
  /**
   * The memory of the leader or another member is nearly full: writes that add data are refused
   * until there is space.
   */
  MEMORY_LOW,
  /** No leader with a quorum was found in time. */
  NO_QUORUM,
  /** The write may or may not take effect. */
  OUTCOME_UNKNOWN,
  /** The node is starting or stopping. */
  NOT_READY,
  /** The requested revision is no longer in the change log. */
  COMPACTED,
  /** The request contains the id of another history or another cluster. */
  HISTORY_CHANGED,
  /** The server's version does not support the request. */
  NOT_SUPPORTED,
  /** The node did not reach the requested revision or lag. */
  TOO_FAR_BEHIND,
  /** No member of the cluster has this node id. */
  MEMBER_NOT_FOUND,
  /** No node answered at the peer address given. */
  MEMBER_UNREACHABLE,
  /** The node at the peer address is not waiting to join this cluster. */
  MEMBER_NOT_WAITING,
  /** Another change of the members was in progress. */
  CHANGE_UNDER_WAY,
  /** The change is not possible with the current members, such as removing the last voter. */
  INVALID_CHANGE,
  /** The record does not have the expected revision: another write has changed it. */
  REVISION_MISMATCH,
  /** The service has no spec. */
  SPEC_NOT_FOUND,
  /** The service's spec does not have this subset. */
  SUBSET_NOT_FOUND,
  /** The request needs a feature level that the cluster has not agreed on. */
  FEATURE_LEVEL_TOO_LOW,
  /** A member, or the node to add, runs a version without this feature level. */
  FEATURE_LEVEL_UNSUPPORTED,
  /** The request lacks a token or certificate, or its token is not valid. */
  UNAUTHENTICATED,
  /** The caller is authenticated but lacks the right. */
  NOT_PERMITTED,
  /** The namespace has reached its limit of instances or keys. */
  NAMESPACE_FULL,
  /** Another live host has this name. */
  HOST_IN_USE,
  /** Set by the client: no node responded. */
  UNREACHABLE,
  /** Set by the client: none of the above; see the message. */
  OTHER;

  private static final Map<String, Reason> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toMap(Enum::name, Function.identity()));

  /** Returns the reason of that name; {@link #OTHER} for one that only newer servers know. */
  public static Reason named(String name) {
    return BY_NAME.getOrDefault(name, OTHER);
  }
}

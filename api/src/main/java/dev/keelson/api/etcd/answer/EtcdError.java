package dev.keelson.api.etcd.answer;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * All error messages of etcd's API.
 *
 * <p>Clients compare the text, rarely the code, so texts are identical to etcd's. A few codes are UNKNOWN, because
 * etcd's server loses the declared code before it reaches the client.
 */
public enum EtcdError {
  EMPTY_KEY(Status.Code.INVALID_ARGUMENT, "key is not provided"),
  KEY_NOT_FOUND(Status.Code.INVALID_ARGUMENT, "key not found"),
  VALUE_PROVIDED(Status.Code.INVALID_ARGUMENT, "value is provided"),
  LEASE_PROVIDED(Status.Code.INVALID_ARGUMENT, "lease is provided"),
  TOO_MANY_OPS(Status.Code.INVALID_ARGUMENT, "too many operations in txn request"),
  DUPLICATE_KEY(Status.Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
  INVALID_CLIENT_API_VERSION(Status.Code.INVALID_ARGUMENT, "invalid client api version"),
  INVALID_SORT_OPTION(Status.Code.INVALID_ARGUMENT, "invalid sort option"),
  REQUEST_TOO_LARGE(Status.Code.INVALID_ARGUMENT, "request is too large"),

  COMPACTED(Status.Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
  FUTURE_REVISION(Status.Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
  /** This error and the next two do not exist in etcd, which does not limit its memory. */
  ANSWER_TOO_LONG(Status.Code.RESOURCE_EXHAUSTED, "response does not fit into memory: request fewer keys"),
  DONE_UNANSWERED(Status.Code.RESOURCE_EXHAUSTED,
      "request was applied, but its response does not fit into memory: request fewer keys, or omit their values"),
  TOO_MUCH_TO_SORT(Status.Code.RESOURCE_EXHAUSTED,
      "too many keys to sort in memory: set a limit, or sort by key in ascending order"),
  NO_SPACE(Status.Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
  CORRUPT(Status.Code.DATA_LOSS, "corrupt cluster"),
  /** Not one of etcd's errors: etcd needs no import to read its own files. */
  IMPORTING(Status.Code.UNAVAILABLE, "etcd data is being imported"),
  TOO_MANY_REQUESTS(Status.Code.UNKNOWN, "too many requests"),

  LEASE_NOT_FOUND(Status.Code.NOT_FOUND, "requested lease not found"),
  LEASE_EXISTS(Status.Code.FAILED_PRECONDITION, "lease already exists"),
  LEASE_TTL_TOO_LARGE(Status.Code.OUT_OF_RANGE, "too large lease TTL"),
  WATCH_CANCELED(Status.Code.CANCELLED, "watch canceled"),

  MEMBER_NOT_FOUND(Status.Code.NOT_FOUND, "member not found"),
  MEMBER_EXISTS(Status.Code.FAILED_PRECONDITION, "member ID already exist"),
  PEER_URL_EXISTS(Status.Code.FAILED_PRECONDITION, "Peer URLs already exists"),
  BAD_MEMBER_URLS(Status.Code.INVALID_ARGUMENT, "given member URLs are invalid"),
  NOT_ENOUGH_STARTED(Status.Code.UNKNOWN, "re-configuration failed due to not enough started members"),
  UNHEALTHY(Status.Code.UNAVAILABLE, "unhealthy cluster"),
  NOT_LEARNER(Status.Code.FAILED_PRECONDITION, "can only promote a learner member"),
  LEARNER_NOT_READY(
      Status.Code.FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),
  NOT_FOR_LEARNERS(Status.Code.FAILED_PRECONDITION, "rpc not supported for learner"),
  TOO_MANY_LEARNERS(Status.Code.FAILED_PRECONDITION, "too many learner members in cluster"),

  NO_ROOT_USER(Status.Code.FAILED_PRECONDITION, "root user does not exist"),
  NO_ROOT_ROLE(Status.Code.FAILED_PRECONDITION, "root user does not have root role"),
  USER_EXISTS(Status.Code.FAILED_PRECONDITION, "user name already exists"),
  USER_EMPTY(Status.Code.INVALID_ARGUMENT, "user name is empty"),
  USER_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "user name not found"),
  ROLE_EXISTS(Status.Code.FAILED_PRECONDITION, "role name already exists"),
  ROLE_NOT_FOUND(Status.Code.FAILED_PRECONDITION, "role name not found"),
  ROLE_EMPTY(Status.Code.INVALID_ARGUMENT, "role name is empty"),
  AUTH_FAILED(Status.Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
  PERMISSION_NOT_GIVEN(Status.Code.INVALID_ARGUMENT, "permission not given"),
  PERMISSION_DENIED(Status.Code.PERMISSION_DENIED, "permission denied"),
  ROLE_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "role is not granted to the user"),
  PERMISSION_NOT_GRANTED(Status.Code.FAILED_PRECONDITION, "permission is not granted to the role"),
  AUTH_NOT_ENABLED(Status.Code.FAILED_PRECONDITION, "authentication is not enabled"),
  INVALID_AUTH_TOKEN(Status.Code.UNAUTHENTICATED, "invalid auth token"),
  INVALID_AUTH_MANAGEMENT(Status.Code.INVALID_ARGUMENT, "invalid auth management"),
  OLD_AUTH_REVISION(Status.Code.INVALID_ARGUMENT, "revision of auth store is old"),

  WRONG_DOWNGRADE_FORMAT(Status.Code.INVALID_ARGUMENT, "wrong downgrade target version format"),
  INVALID_DOWNGRADE_TARGET(Status.Code.INVALID_ARGUMENT, "invalid downgrade target version"),
  DOWNGRADE_IN_PROGRESS(Status.Code.FAILED_PRECONDITION, "cluster has a downgrade job in progress"),
  NO_DOWNGRADE(Status.Code.FAILED_PRECONDITION, "no inflight downgrade job"),

  NO_LEADER(Status.Code.UNAVAILABLE, "no leader"),
  NOT_RECOVERED(Status.Code.UNAVAILABLE, "this member was not stopped cleanly and may lack acknowledged writes until"
      + " it has a leader: start a majority of the members, or, if they are lost, this one with --force-new-cluster"),
  STEPPED_ASIDE(Status.Code.UNAVAILABLE, "this member has stepped aside until its disk has 256 MiB free"),
  NOT_LEADER(Status.Code.FAILED_PRECONDITION, "not leader"),
  LEADER_CHANGED(Status.Code.UNAVAILABLE, "leader changed"),
  BAD_LEADER_TRANSFEREE(Status.Code.FAILED_PRECONDITION, "bad leader transferee"),
  LEADER_TRANSFER_TIMEOUT(Status.Code.UNKNOWN, "request timed out, leader transfer took too long"),
  STOPPED(Status.Code.UNAVAILABLE, "server stopped"),
  TIMEOUT(Status.Code.UNAVAILABLE, "request timed out"),
  TIMEOUT_LEADER_FAILURE(
      Status.Code.UNAVAILABLE, "request timed out, possibly due to previous leader failure"),
  TIMEOUT_CONNECTION_LOST(Status.Code.UNAVAILABLE, "request timed out, possibly due to connection lost"),
  CANCELED(Status.Code.CANCELLED, "request canceled");

  private final Status.Code code;
  private final String text;

  EtcdError(Status.Code code, String text) {
    this.code = code;
    this.text = "etcdserver: " + text;
  }

  public Status status() {
    return code.toStatus().withDescription(text);
  }

  /** Returns the message as sent to clients, with its prefix. */
  public String text() {
    return text;
  }

  public StatusRuntimeException exception() {
    return status().asRuntimeException();
  }
}

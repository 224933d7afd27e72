package io.leme.client.error;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/// Well-known errors of etcd, identified by their text, which is part of etcd's API. For some of
/// them the status code on the wire is not the intended one.
public enum ErrorReason {
    /// The revision has been compacted.
    COMPACTED(ErrorCode.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
    /// The revision is newer than the store's.
    FUTURE_REVISION(
            ErrorCode.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND(ErrorCode.NOT_FOUND, "etcdserver: requested lease not found"),
    LEASE_EXISTS(ErrorCode.FAILED_PRECONDITION, "etcdserver: lease already exists"),
    LEASE_TTL_TOO_LARGE(ErrorCode.OUT_OF_RANGE, "etcdserver: too large lease TTL"),
    /// A put that keeps the value or lease of a key that does not exist.
    KEY_NOT_FOUND(ErrorCode.INVALID_ARGUMENT, "etcdserver: key not found"),
    TOO_MANY_OPERATIONS(
            ErrorCode.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
    DUPLICATE_KEY(ErrorCode.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
    REQUEST_TOO_LARGE(ErrorCode.INVALID_ARGUMENT, "etcdserver: request is too large"),
    /// The space quota is used up. The write may have been applied all the same.
    NO_SPACE(ErrorCode.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    TOO_MANY_REQUESTS(ErrorCode.RESOURCE_EXHAUSTED, "etcdserver: too many requests"),
    NO_LEADER(ErrorCode.UNAVAILABLE, "etcdserver: no leader"),
    LEADER_CHANGED(ErrorCode.UNAVAILABLE, "etcdserver: leader changed"),
    SERVER_STOPPED(ErrorCode.UNAVAILABLE, "etcdserver: server stopped"),
    TIMED_OUT(ErrorCode.UNAVAILABLE, "etcdserver: request timed out"),
    LEARNER(ErrorCode.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
    UNHEALTHY_CLUSTER(ErrorCode.UNAVAILABLE, "etcdserver: unhealthy cluster"),
    CORRUPT_CLUSTER(ErrorCode.DATA_LOSS, "etcdserver: corrupt cluster"),
    PERMISSION_DENIED(ErrorCode.PERMISSION_DENIED, "etcdserver: permission denied"),
    INVALID_AUTH_TOKEN(ErrorCode.UNAUTHENTICATED, "etcdserver: invalid auth token"),
    /// Anything else: see code and text.
    OTHER(ErrorCode.UNKNOWN, "");

    private static final Map<String, ErrorReason> BY_TEXT =
            Arrays.stream(values())
                    .filter(reason -> reason != OTHER)
                    .collect(Collectors.toUnmodifiableMap(ErrorReason::text, reason -> reason));

    private final ErrorCode code;
    private final String text;

    ErrorReason(ErrorCode code, String text) {
        this.code = code;
        this.text = text;
    }

    /// The reason for an error text of the server, or [#OTHER].
    public static ErrorReason ofText(String text) {
        // Leme may add who has the permission.
        if (text.startsWith(PERMISSION_DENIED.text + ": ")) {
            return PERMISSION_DENIED;
        }
        return BY_TEXT.getOrDefault(text, OTHER);
    }

    /// The status code that etcd intends for this error.
    public ErrorCode code() {
        return code;
    }

    /// The error text of the server; empty for [#OTHER].
    public String text() {
        return text;
    }
}

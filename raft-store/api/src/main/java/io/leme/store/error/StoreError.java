package io.leme.store.error;

import static io.leme.store.error.ErrorCategory.BAD_REQUEST;
import static io.leme.store.error.ErrorCategory.BROKEN;
import static io.leme.store.error.ErrorCategory.NOT_NOW;
import static io.leme.store.error.ErrorCategory.UNKNOWN_OUTCOME;
import static io.leme.store.error.GrpcCode.DATA_LOSS;
import static io.leme.store.error.GrpcCode.FAILED_PRECONDITION;
import static io.leme.store.error.GrpcCode.INVALID_ARGUMENT;
import static io.leme.store.error.GrpcCode.NOT_FOUND;
import static io.leme.store.error.GrpcCode.OUT_OF_RANGE;
import static io.leme.store.error.GrpcCode.PERMISSION_DENIED;
import static io.leme.store.error.GrpcCode.RESOURCE_EXHAUSTED;
import static io.leme.store.error.GrpcCode.UNAUTHENTICATED;
import static io.leme.store.error.GrpcCode.UNAVAILABLE;
import static io.leme.store.error.GrpcCode.UNKNOWN;

import java.util.concurrent.CompletableFuture;

/// The errors of etcd's v3 API that this store returns, with their codes and exact texts (etcd:
/// `api/v3rpc/rpctypes`). The texts are part of the API, because clients compare them.
public enum StoreError {
    EMPTY_KEY(INVALID_ARGUMENT, BAD_REQUEST, "key is not provided"),
    KEY_NOT_FOUND(INVALID_ARGUMENT, BAD_REQUEST, "key not found"),
    VALUE_PROVIDED(INVALID_ARGUMENT, BAD_REQUEST, "value is provided"),
    LEASE_PROVIDED(INVALID_ARGUMENT, BAD_REQUEST, "lease is provided"),
    TOO_MANY_OPS(INVALID_ARGUMENT, BAD_REQUEST, "too many operations in txn request"),
    DUPLICATE_KEY(INVALID_ARGUMENT, BAD_REQUEST, "duplicate key given in txn request"),
    INVALID_SORT_OPTION(INVALID_ARGUMENT, BAD_REQUEST, "invalid sort option"),
    REQUEST_TOO_LARGE(INVALID_ARGUMENT, BAD_REQUEST, "request is too large"),
    /// Not in etcd, which has no such limit.
    TOO_MUCH_AT_ONCE(
            INVALID_ARGUMENT, BAD_REQUEST, "too much to delete or read at once, do it in parts"),
    COMPACTED(OUT_OF_RANGE, BAD_REQUEST, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(OUT_OF_RANGE, BAD_REQUEST, "mvcc: required revision is a future revision"),
    LEASE_TTL_TOO_LARGE(OUT_OF_RANGE, BAD_REQUEST, "too large lease TTL"),
    NO_SPACE(RESOURCE_EXHAUSTED, NOT_NOW, "mvcc: database space exceeded"),
    TOO_MANY_REQUESTS(RESOURCE_EXHAUSTED, NOT_NOW, "too many requests"),
    /// This and the next three are not in etcd, which has no such limits.
    TOO_MANY_LEASES(
            RESOURCE_EXHAUSTED,
            NOT_NOW,
            "too many leases, revoke some or give the members more memory"),
    TOO_MANY_WATCHERS(
            RESOURCE_EXHAUSTED, NOT_NOW, "too many watchers, cancel some or use another member"),
    TOO_MANY_STREAMS(
            RESOURCE_EXHAUSTED, NOT_NOW, "too many open calls, end some or use another member"),
    TOO_MANY_CONNECTIONS(
            RESOURCE_EXHAUSTED, NOT_NOW, "too many connections, close some or use another member"),
    /// Not in etcd, which allocates the memory that it needs.
    NO_ROOM_FOR_ANSWER(
            RESOURCE_EXHAUSTED,
            NOT_NOW,
            "not enough memory for the response, read fewer keys at once with a limit"
                    + " (--limit) and continue after the last one"),
    /// This and the next three are errors of key spaces, which etcd lacks.
    INVALID_SPACE(INVALID_ARGUMENT, BAD_REQUEST, "invalid key space"),
    SPACE_EXCEEDED(RESOURCE_EXHAUSTED, BAD_REQUEST, "key space exceeded"),
    TOO_MANY_REWRITES(RESOURCE_EXHAUSTED, NOT_NOW, "too many bytes written in the last minutes"),
    NO_ROOM_FOR_SPACES(
            RESOURCE_EXHAUSTED, NOT_NOW, "too many bytes written while the store is nearly full"),
    LEASE_NOT_FOUND(NOT_FOUND, BAD_REQUEST, "requested lease not found"),
    LEASE_EXISTS(FAILED_PRECONDITION, BAD_REQUEST, "lease already exists"),
    MEMBER_NOT_FOUND(NOT_FOUND, BAD_REQUEST, "member not found"),
    NOT_LEADER(FAILED_PRECONDITION, NOT_NOW, "not leader"),
    PERMISSION_DENIED_ERROR(PERMISSION_DENIED, BAD_REQUEST, "permission denied"),
    INVALID_AUTH_TOKEN(UNAUTHENTICATED, BAD_REQUEST, "invalid auth token"),
    USER_EMPTY(INVALID_ARGUMENT, BAD_REQUEST, "user name is empty"),
    ROLE_EMPTY(INVALID_ARGUMENT, BAD_REQUEST, "role name is empty"),
    AUTH_FAILED(
            INVALID_ARGUMENT, BAD_REQUEST, "authentication failed, invalid user ID or password"),
    PERMISSION_NOT_GIVEN(INVALID_ARGUMENT, BAD_REQUEST, "permission not given"),
    INVALID_AUTH_MANAGEMENT(INVALID_ARGUMENT, BAD_REQUEST, "invalid auth management"),
    AUTH_OLD_REVISION(INVALID_ARGUMENT, NOT_NOW, "revision of auth store is old"),
    ROOT_USER_MISSING(FAILED_PRECONDITION, BAD_REQUEST, "root user does not exist"),
    ROOT_ROLE_MISSING(FAILED_PRECONDITION, BAD_REQUEST, "root user does not have root role"),
    USER_EXISTS(FAILED_PRECONDITION, BAD_REQUEST, "user name already exists"),
    USER_NOT_FOUND(FAILED_PRECONDITION, BAD_REQUEST, "user name not found"),
    ROLE_EXISTS(FAILED_PRECONDITION, BAD_REQUEST, "role name already exists"),
    ROLE_NOT_FOUND(FAILED_PRECONDITION, BAD_REQUEST, "role name not found"),
    ROLE_NOT_GRANTED(FAILED_PRECONDITION, BAD_REQUEST, "role is not granted to the user"),
    PERMISSION_NOT_GRANTED(
            FAILED_PRECONDITION, BAD_REQUEST, "permission is not granted to the role"),
    AUTH_NOT_ENABLED(FAILED_PRECONDITION, BAD_REQUEST, "authentication is not enabled"),
    /// This text has no prefix in etcd either.
    PASSWORD_OF_PASSWORDLESS(
            "auth: authentication failed, password was given for no password user"),
    PASSWORD_TOO_LONG("bcrypt: password length exceeds 72 bytes"),
    MEMBER_EXISTS(FAILED_PRECONDITION, BAD_REQUEST, "member ID already exist"),
    PEER_URL_EXISTS(FAILED_PRECONDITION, BAD_REQUEST, "Peer URLs already exists"),
    BAD_MEMBER_URLS(INVALID_ARGUMENT, BAD_REQUEST, "given member URLs are invalid"),
    /// etcd's server sends this one without its code.
    NOT_ENOUGH_STARTED(
            UNKNOWN, NOT_NOW, "re-configuration failed due to not enough started members"),
    TOO_MANY_LEARNERS(FAILED_PRECONDITION, BAD_REQUEST, "too many learner members in cluster"),
    NOT_A_LEARNER(FAILED_PRECONDITION, BAD_REQUEST, "can only promote a learner member"),
    LEARNER_NOT_READY(
            FAILED_PRECONDITION,
            NOT_NOW,
            "can only promote a learner member which is in sync with leader"),
    NOT_FOR_LEARNERS(FAILED_PRECONDITION, NOT_NOW, "rpc not supported for learner"),
    BAD_TRANSFEREE(FAILED_PRECONDITION, BAD_REQUEST, "bad leader transferee"),
    TRANSFER_TIMEOUT(UNKNOWN, NOT_NOW, "request timed out, leader transfer took too long"),
    DOWNGRADE_FORMAT(INVALID_ARGUMENT, BAD_REQUEST, "wrong downgrade target version format"),
    DOWNGRADE_TARGET(INVALID_ARGUMENT, BAD_REQUEST, "invalid downgrade target version"),
    UNKNOWN_METHOD(UNKNOWN, BAD_REQUEST, "unknown method"),
    NO_LEADER(UNAVAILABLE, NOT_NOW, "no leader"),
    STOPPED(UNAVAILABLE, NOT_NOW, "server stopped"),
    TIMEOUT(UNAVAILABLE, UNKNOWN_OUTCOME, "request timed out"),
    /// Not in etcd, which allocates the memory that it needs.
    RESULT_TOO_LARGE(
            UNKNOWN,
            UNKNOWN_OUTCOME,
            "the request was carried out, but there is no memory for its response"),
    TIMEOUT_LEADER_FAILED(
            UNAVAILABLE,
            UNKNOWN_OUTCOME,
            "request timed out, possibly due to previous leader failure"),
    TIMEOUT_CONNECTION_LOST(
            UNAVAILABLE, UNKNOWN_OUTCOME, "request timed out, possibly due to connection lost"),
    UNHEALTHY(UNAVAILABLE, NOT_NOW, "unhealthy cluster"),
    /// Not in etcd's server. Its Go client repeats a write at the next member only after this text
    /// (`client/v3/retry.go`), so the request must have had no effect.
    STEPPED_ASIDE(UNAVAILABLE, NOT_NOW, "", "there is no connection available"),
    CORRUPT(DATA_LOSS, BROKEN, "corrupt cluster"),

    /// This and the following are not in etcd, which can't be a standby. Their texts keep the word
    /// "follower", because other releases recognize an error by its text.
    FOLLOWER(
            FAILED_PRECONDITION,
            BAD_REQUEST,
            "this cluster is a read-only follower, make the change at its source"),
    FOLLOWER_INCOMPLETE(UNAVAILABLE, NOT_NOW, "this follower is still copying its source"),
    SOURCE_UNAVAILABLE(
            UNAVAILABLE,
            NOT_NOW,
            "this follower cannot reach its source or is behind it, only serializable reads work"),
    USERS_OUTDATED(
            FAILED_PRECONDITION,
            NOT_NOW,
            "the users of this follower are outdated, because its source has refused its"
                    + " credentials; correct --follow-user or --follow-cert"),
    SOURCE_HAS_WRITER(
            PERMISSION_DENIED,
            BAD_REQUEST,
            "permission denied: the source has a single writer, start this follower with"
                    + " the same --writer-identity"),
    FOLLOW_CONFLICT(FAILED_PRECONDITION, NOT_NOW, "the state of this follower has changed");

    private static final String PREFIX = "etcdserver: ";

    private final GrpcCode code;
    private final ErrorCategory family;
    private final String text;

    StoreError(GrpcCode code, ErrorCategory family, String text) {
        this(code, family, PREFIX, text);
    }

    StoreError(String text) {
        this(UNKNOWN, BAD_REQUEST, "", text);
    }

    StoreError(GrpcCode code, ErrorCategory family, String prefix, String text) {
        this.code = code;
        this.family = family;
        this.text = prefix + text;
    }

    public GrpcCode code() {
        return code;
    }

    public ErrorCategory family() {
        return family;
    }

    /// The complete text as it is sent, with the prefix.
    public String text() {
        return text;
    }

    /// A future that has failed with this error.
    public <T> CompletableFuture<T> failedFuture() {
        return CompletableFuture.failedFuture(new StoreErrorException(this));
    }
}

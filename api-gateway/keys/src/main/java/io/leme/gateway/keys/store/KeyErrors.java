package io.leme.gateway.keys.store;

import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The failures of calls for keys. They are [StoreException]s where etcd has such an error, and
/// [ApiException]s elsewhere.
public final class KeyErrors {
    /// Says what to do about a store that knows no key spaces.
    public static final String NO_SPACES =
            "keys need Leme's store, of the gateway's release. Upgrade its members; or save a"
                    + " snapshot of etcd, run 'leme import etcd-snapshot', and give --etcd-servers"
                    + " that store";

    /// The Java client takes a write that is refused in these words for one that has not run.
    private static final String TOO_MANY = "etcdserver: too many ";

    private static final Pattern EXCEEDED =
            Pattern.compile("etcdserver: key space exceeded: (keys|bytes|leases): (.*)");

    private KeyErrors() {}

    public static StoreException rejected(ErrorCode code, String text) {
        return new StoreException(ErrorFamily.REJECTED, code, text);
    }

    public static StoreException of(ErrorReason reason) {
        return rejected(reason.code(), reason.text());
    }

    /// For a [Sender] that may not wait.
    public static StoreException needsThread() {
        return new StoreException(
                ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "the call has to wait");
    }

    /// For a write whose response can't be given.
    public static StoreException appliedBut(String reason) {
        return new StoreException(
                ErrorFamily.UNKNOWN_OUTCOME,
                ErrorCode.UNKNOWN,
                "etcdserver: the write was applied, but " + reason);
    }

    /// The failure that a future has wrapped.
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /// The store's refusal of a write above a limit, with the names that a quota has.
    ///
    /// @return other failures unchanged
    public static Throwable inQuotaTerms(
            Throwable failure, String namespace, UnaryOperator<String> names) {
        if (cause(failure) instanceof StoreException store) {
            Matcher refusal = EXCEEDED.matcher(store.text());
            if (refusal.matches()) {
                return rejected(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "%s%s: exceeded quota: %s in namespace %s: %s"
                                .formatted(
                                        TOO_MANY,
                                        refusal.group(1),
                                        names.apply(refusal.group(1)),
                                        namespace,
                                        refusal.group(2)));
            }
        }
        return failure;
    }

    public static StoreException tooMany(String what) {
        return new StoreException(
                ErrorFamily.NOT_NOW, ErrorCode.RESOURCE_EXHAUSTED, TOO_MANY + what);
    }

    /// etcd's code for a request that its gRPC library refuses, which is above the usual limit.
    public static StoreException oversizeMessage() {
        return rejected(ErrorCode.RESOURCE_EXHAUSTED, ErrorReason.REQUEST_TOO_LARGE.text());
    }

    /// Keeps the interrupt, by which the filters tell a missed deadline from other failures.
    public static ApiException interrupted() {
        Thread.currentThread().interrupt();
        return cancelled();
    }

    /// Only a client that is still connected sees this, which it is when the gateway stops.
    public static ApiException cancelled() {
        return ApiErrors.retryLater(
                "the gateway has ended the call, as it does when it stops; try again");
    }

    /// The failure as a tenant may see it. The client's own texts name the members of the store.
    /// "No leader" stands for any failure before the store was reached, because etcd's clients know
    /// by those words that nothing was written.
    public static StoreException shown(StoreException failure) {
        if (failure.text().startsWith("etcdserver: ")
                || failure.text().startsWith("mvcc: ")
                || (failure.family() == ErrorFamily.REJECTED
                        && failure.code() == ErrorCode.UNKNOWN)) {
            return failure;
        }
        return switch (failure.family()) {
            case REJECTED ->
                    failure.code() == ErrorCode.RESOURCE_EXHAUSTED
                            ? oversizeMessage()
                            : rejected(failure.code(), "the store has refused the request");
            case NOT_NOW ->
                    new StoreException(
                            failure.family(), ErrorCode.UNAVAILABLE, ErrorReason.NO_LEADER.text());
            case UNKNOWN_OUTCOME, BROKEN ->
                    new StoreException(
                            ErrorFamily.UNKNOWN_OUTCOME,
                            ErrorCode.UNAVAILABLE,
                            ErrorReason.TIMED_OUT.text());
        };
    }

    /// @param failure a [StoreException] or an [ApiException]
    public static ApiException statusOf(RuntimeException failure) {
        return failure instanceof StoreException store ? status(store) : (ApiException) failure;
    }

    /// The failure as REST clients and audit events get it.
    public static ApiException status(StoreException original) {
        StoreException failure = shown(original);
        String text = failure.text().replaceFirst("^etcdserver: (mvcc: )?", "");
        // The client allows for etcd, which may apply a write that it refuses for lack of space.
        return switch (failure.is(ErrorReason.NO_SPACE) ? ErrorFamily.NOT_NOW : failure.family()) {
            case REJECTED -> ApiErrors.of(reason(failure), text);
            case NOT_NOW -> {
                String why = failure == original ? text : "the store is not available";
                yield failure.code() == ErrorCode.RESOURCE_EXHAUSTED
                        ? ApiErrors.tooManyRequests(why, 1)
                        : ApiErrors.retryLater(why);
            }
            case UNKNOWN_OUTCOME, BROKEN ->
                    ApiErrors.timeout(text + "; a write may have been applied");
        };
    }

    private static StatusReason reason(StoreException failure) {
        if (failure.is(ErrorReason.COMPACTED)) {
            return StatusReason.EXPIRED;
        }
        if (failure.is(ErrorReason.REQUEST_TOO_LARGE)) {
            return StatusReason.REQUEST_ENTITY_TOO_LARGE;
        }
        return Map.of(
                        ErrorCode.NOT_FOUND, StatusReason.NOT_FOUND,
                        ErrorCode.RESOURCE_EXHAUSTED, StatusReason.FORBIDDEN,
                        ErrorCode.PERMISSION_DENIED, StatusReason.FORBIDDEN,
                        ErrorCode.FAILED_PRECONDITION, StatusReason.CONFLICT,
                        ErrorCode.UNKNOWN, StatusReason.CONFLICT)
                .getOrDefault(failure.code(), StatusReason.BAD_REQUEST);
    }
}

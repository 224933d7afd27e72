package io.leme.gateway.storage;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import io.leme.machinery.meta.status.StatusDetails;
import io.leme.machinery.meta.status.StatusReason;
import java.util.ArrayList;
import java.util.List;

/// The errors of requests that need a value that can't be read, as kube-apiserver words them.
public final class ReadErrors {
    /// The most values that an error names.
    public static final int MAX_NAMED = 100;

    /// The cause that tells this InternalError from others.
    private static final class UnreadableValueException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreadableValueException() {
            super(null, null, false, false);
        }
    }

    private ReadErrors() {}

    /// Whether a request has failed because a value can't be read.
    public static boolean isCauseOf(ApiException failure) {
        return failure.getCause() instanceof UnreadableValueException
                || failure.is(StatusReason.STORAGE_READ_ERROR);
    }

    /// @return the object
    /// @throws ApiException InternalError if it is the placeholder of an unreadable value
    public static ApiObject requireReadable(ApiObject object) {
        ApiObject.ReadError error = object.readError();
        if (error != null) {
            throw new ApiException(
                    ApiErrors.internal(error.message()).status(), new UnreadableValueException());
        }
        return object;
    }

    /// @param errors of the values that a list may hold
    /// @throws ApiException StorageReadError unless there are none
    public static void requireNone(GroupResource resource, List<ApiObject.ReadError> errors) {
        if (errors.isEmpty()) {
            return;
        }
        List<StatusCause> causes = new ArrayList<>();
        errors.stream()
                .limit(MAX_NAMED)
                .forEach(each ->
                        causes.add(
                                new StatusCause(
                                        "UnexpectedServerResponse", each.message(), each.key())));
        String more = causes.size() == 1 ? "" : " (and %d more)".formatted(causes.size() - 1);
        if (causes.size() == MAX_NAMED) {
            causes.add(
                    new StatusCause(
                            "FieldValueTooMany", "too many errors, the list is truncated", ""));
        }
        throw new ApiException(
                ApiStatus.failure(
                        StatusReason.STORAGE_READ_ERROR,
                        "failed to read one or more %s from the storage: %s%s"
                                .formatted(resource, errors.getFirst().message(), more),
                        StatusDetails.of(resource, "list").withCauses(causes)));
    }
}

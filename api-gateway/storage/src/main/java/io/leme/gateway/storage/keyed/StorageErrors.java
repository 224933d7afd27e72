package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.ContinueToken;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.ApiStatus;
import java.util.function.Supplier;

/// Converts failures of a key space into errors for the client.
record StorageErrors(GroupResource resource) {
    private static final String EXPIRED_LIST =
            "The resourceVersion for the provided list is too old.";
    private static final String EXPIRED_TOKEN =
            "The provided continue parameter is too old to display a consistent list "
                    + "result. You can start a new list without the continue parameter, or use the"
                    + " continue token in this response to retrieve the remainder of the results. "
                    + "Continuing with the provided token results in an inconsistent list - "
                    + "objects that were created, modified, or deleted between the time the first "
                    + "chunk was returned and now may show up in the list.";

    /// Calls the key space.
    ///
    /// @param operation verb for the error text
    <T> T call(String operation, Supplier<T> action) {
        try {
            return action.get();
        } catch (StorageFailure failure) {
            throw translate(failure, operation);
        }
    }

    /// @param operation verb for the error text
    ApiException translate(StorageFailure failure, String operation) {
        ApiException plain =
                switch (failure.kind()) {
                    case UNAVAILABLE -> ApiErrors.serverTimeout(resource, operation);
                    case OVERLOADED -> ApiErrors.tooManyRequests(failure.text(), 1);
                    case UNKNOWN_OUTCOME ->
                            ApiErrors.timeout(
                                    "request did not complete within requested timeout - "
                                            + failure.text());
                    case COMPACTED, FUTURE_REVISION -> ApiErrors.expired(EXPIRED_LIST);
                    case TOO_LARGE -> ApiErrors.tooLarge(failure.text());
                    case BROKEN -> ApiErrors.internal(failure.text());
                };
        return new ApiException(plain.status(), failure);
    }

    /// The error for a page whose revision has been compacted. It contains a token with which the
    /// client can continue without consistency.
    ApiException expiredToken(ContinueToken token) {
        ApiStatus status = ApiErrors.expired(EXPIRED_TOKEN).status();
        ContinueToken inconsistent = new ContinueToken(ContinueToken.NEWEST, token.start());
        return new ApiException(status.withContinueToken(inconsistent.encode()));
    }
}

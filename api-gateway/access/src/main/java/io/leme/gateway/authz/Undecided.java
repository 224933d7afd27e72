package io.leme.gateway.authz;

import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;

/// The cause of the error of an authorizer that never denies, and can't tell now whether it allows.
/// It is thrown and no [Decision], so that no caller can turn it into a 403, which clients take for
/// final.
public final class Undecided extends Exception {
    private static final long serialVersionUID = 1L;

    private Undecided() {
        super(null, null, false, false);
    }

    /// TooManyRequests, with which clients try again by themselves.
    public static ApiException because(String why) {
        return new ApiException(
                ApiErrors.tooManyRequests("the request can't be authorized now: " + why, 1)
                        .status(),
                new Undecided());
    }
}

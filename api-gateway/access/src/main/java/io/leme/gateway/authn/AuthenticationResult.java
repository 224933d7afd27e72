package io.leme.gateway.authn;

import io.leme.machinery.meta.User;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// The result of an authentication.
public sealed interface AuthenticationResult {
    /// The result for a bearer token that nobody knows.
    Refused INVALID_TOKEN = new Refused("invalid bearer token");

    /// The credentials are valid and identify the caller.
    ///
    /// @param audiences accepted audiences that the credentials are valid for
    /// @param revocation has to be asked before the user gets access
    /// @param expires when the credentials end by themselves; [Instant#MAX] if that is not known
    record Known(User user, List<String> audiences, RevocationCheck revocation, Instant expires)
            implements AuthenticationResult {
        public Known {
            audiences = List.copyOf(audiences);
        }

        public Known(User user, List<String> audiences) {
            this(user, audiences, Instant.MAX);
        }

        public Known(User user, List<String> audiences, Instant expires) {
            this(user, audiences, RevocationCheck.NONE, expires);
        }

        /// A caller whose credentials name no audience.
        public Known(User user) {
            this(user, List.of());
        }
    }

    /// The request has no credentials of the kind that this authenticator verifies.
    record Absent() implements AuthenticationResult {}

    /// The credentials are invalid.
    ///
    /// @param reason for the log and for token reviews; never sent to the caller
    /// @param undecided whether the only objection is that a webhook could not check them
    record Refused(String reason, boolean undecided) implements AuthenticationResult {
        public Refused(String reason) {
            this(reason, false);
        }

        /// It is decided if an earlier authenticator has recognized and refused the credentials.
        Refused after(AuthenticationResult earlier) {
            return earlier instanceof Refused && !earlier.equals(INVALID_TOKEN)
                    ? new Refused(reason)
                    : this;
        }
    }

    /// The request has no credentials. It is that of [User#ANONYMOUS] on these paths, and refused
    /// on others.
    record AnonymousOn(Set<String> paths) implements AuthenticationResult {
        public AnonymousOn {
            paths = Set.copyOf(paths);
        }
    }
}

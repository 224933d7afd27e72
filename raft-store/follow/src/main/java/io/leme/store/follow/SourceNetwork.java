package io.leme.store.follow;

import io.grpc.Channel;
import io.grpc.Deadline;
import io.leme.store.config.FollowSettings;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/// All ways in which a standby reaches its source.
public interface SourceNetwork {
    static SourceNetwork of(FollowSettings settings) {
        return new SocketSourceNetwork(settings);
    }

    /// Connects with the first call and never again, so that a check of the member holds for all
    /// later calls.
    ///
    /// @throws IOException if the certificates can't be used
    Connection connect(URI endpoint) throws IOException;

    /// The page `/metrics` of a member.
    String metrics(URI endpoint, Duration timeout) throws IOException;

    /// For a call on one of the connections.
    Deadline deadlineAfter(Duration timeout);

    /// Thread-safe.
    interface Connection extends AutoCloseable {
        /// Its calls have the token of the last [#logIn].
        Channel channel();

        /// Gets a new token, if the standby has a password.
        void logIn();

        @Override
        void close();
    }
}

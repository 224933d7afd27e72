package io.leme.simulation.network;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/// Picks the backends of a port in turn. With session affinity, a client keeps its backend while
/// that is listed, until the client has not connected for the timeout.
///
/// Threads: any.
final class RoundRobin {
    private static final int MAX_SESSIONS = 1024;

    /// The one that was used last is at the end.
    private final SequencedMap<InetAddress, Session> sessions = new LinkedHashMap<>();

    private List<Backend> backends = List.of();
    private Duration affinity = Duration.ZERO;
    private int turn;

    private record Session(Backend backend, Instant lastUse) {}

    /// @param timeout of the session affinity; zero for none
    synchronized void update(List<Backend> current, Duration timeout) {
        backends = current;
        affinity = timeout;
        sessions.values()
                .removeIf(session -> timeout.isZero() || !current.contains(session.backend()));
    }

    synchronized boolean isEmpty() {
        return backends.isEmpty();
    }

    /// @param now cluster time
    synchronized Optional<Backend> next(InetAddress client, Instant now) {
        if (backends.isEmpty()) {
            return Optional.empty();
        }
        Session session = sessions.get(client);
        Backend backend =
                session != null && now.isBefore(session.lastUse().plus(affinity))
                        ? session.backend()
                        : inTurn();
        if (affinity.isPositive()) {
            sessions.putLast(client, new Session(backend, now));
            if (sessions.size() > MAX_SESSIONS) {
                sessions.pollFirstEntry();
            }
        }
        return Optional.of(backend);
    }

    private Backend inTurn() {
        turn %= backends.size();
        return backends.get(turn++);
    }

    /// Forgets the sessions, and begins again with the first backend.
    synchronized void reset() {
        sessions.clear();
        turn = 0;
    }
}

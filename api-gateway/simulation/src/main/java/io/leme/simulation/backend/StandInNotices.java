package io.leme.simulation.backend;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.simulation.informer.EventRecorder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Records on a Service that the simulation has answered for its pods. A message is repeated at
/// most once in [#INTERVAL].
///
/// Threads: any.
final class StandInNotices {
    private static final String REASON = "SimulatedService";

    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_REMEMBERED = 1024;

    private final EventRecorder events;
    private final InstantSource clock;
    private final SequencedMap<Notice, Instant> recorded = new LinkedHashMap<>();

    private record Notice(String serviceUid, String message) {}

    StandInNotices(EventRecorder events, InstantSource clock) {
        this.events = events;
        this.clock = clock;
    }

    void record(KubeObject service, String message) {
        if (isDue(new Notice(service.uid(), message))) {
            events.warning(service, REASON, message);
        }
    }

    /// For a reset, which removes the events.
    synchronized void forget() {
        recorded.clear();
    }

    private synchronized boolean isDue(Notice notice) {
        Instant now = clock.instant();
        Instant last = recorded.get(notice);
        if (last != null && now.isBefore(last.plus(INTERVAL))) {
            return false;
        }
        recorded.putLast(notice, now);
        if (recorded.size() > MAX_REMEMBERED) {
            recorded.pollFirstEntry();
        }
        return true;
    }
}

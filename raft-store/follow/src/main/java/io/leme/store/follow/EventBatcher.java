package io.leme.store.follow;

import io.leme.store.command.FollowChange;
import io.leme.store.command.KeyVersion;
import io.leme.store.offline.etcd.EtcdContent;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Packs watched events into commands of bounded size. A command holds either whole revisions, or a
/// part of one revision that is too large for that. Used by one thread.
final class EventBatcher {
    static final int MAX_EVENTS = 2048;
    static final int MAX_BYTES = 1 << 20;

    private final Consumer<FollowChange.Events> log;
    private final long firstRevision;
    private final long firstSub;
    private final List<KeyVersion> events = new ArrayList<>();
    private long bytes;

    /// How many of `events` belong to revisions that have ended.
    private int whole;

    private long revision;
    private long nextSub;

    /// Drops the events before this revision and sub revision, which the standby has already.
    EventBatcher(long firstRevision, long firstSub, Consumer<FollowChange.Events> log) {
        this.firstRevision = firstRevision;
        this.firstSub = firstSub;
        this.log = log;
    }

    static long bytesOf(KeyVersion version) {
        return (long) version.kv().key().length() + version.kv().value().length();
    }

    void add(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            if (event.getKv().getModRevision() != revision) {
                endRevision();
                revision = event.getKv().getModRevision();
                nextSub = 0;
            }
            long sub = nextSub++;
            if (revision > firstRevision || (revision == firstRevision && sub >= firstSub)) {
                append(
                        new KeyVersion(
                                EtcdContent.convert(event.getKv()),
                                sub,
                                event.getType() == Event.EventType.DELETE));
            }
        }
        if (!response.getFragment()) {
            endRevision();
        }
    }

    private void append(KeyVersion event) {
        while (events.size() >= MAX_EVENTS || (bytes > 0 && bytes + bytesOf(event) > MAX_BYTES)) {
            if (whole > 0) {
                flush();
            } else {
                send(events.size(), false);
            }
        }
        events.add(event);
        bytes += bytesOf(event);
    }

    private void endRevision() {
        whole = events.size();
        if (whole > 0 && events.getFirst().sub() > 0) {
            flush();
        }
    }

    /// Sends the revisions that have ended.
    void flush() {
        if (whole > 0) {
            send(whole, true);
        }
    }

    private void send(int count, boolean complete) {
        List<KeyVersion> sent = events.subList(0, count);
        log.accept(new FollowChange.Events(sent, complete));
        sent.clear();
        whole = 0;
        bytes = events.stream().mapToLong(EventBatcher::bytesOf).sum();
    }
}

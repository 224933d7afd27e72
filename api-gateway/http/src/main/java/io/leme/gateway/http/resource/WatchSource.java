package io.leme.gateway.http.resource;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.memory.TimeSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes the events of a watch until the watch ends or the client disconnects. Events that are
/// already queued share a write.
///
/// Threads: written by the thread of the request, or polled by Armeria's event loop. Any thread may
/// stop it, which closes the watch.
final class WatchSource implements Reply.Source, Reply.NonBlockingSource {

    private final ObjectWatch watch;
    private final WatchEventEncoder events;
    private final WatchWriteInterval pace;
    private final Runnable countEvent;

    WatchSource(ObjectWatch watch, WatchEventEncoder events, WatchWriteInterval pace) {
        this.watch = watch;
        this.events = events;
        this.pace = pace;
        this.countEvent = pace.newCounter();
    }

    @Override
    public void writeTo(Reply.Sink sink) throws InterruptedException {
        pace.opened();

        try {
            var slice = new TimeSlice();
            boolean open = true;
            while (open) {
                open = writeNext(sink, slice);
            }
        } finally {

            pace.closed();
        }
    }

    /// @return false at the end of the watch
    private boolean writeNext(Reply.Sink sink, TimeSlice slice) throws InterruptedException {
        List<Message> messages = new ArrayList<>();
        State state =
                add(watch.next(), messages)
                        ? poll(messages, messages.getLast().size())
                        : State.ENDED;
        if (messages.isEmpty()) {
            return false;
        }
        events.complete(messages);
        long now = pace.nanoTime();
        boolean connected = sink.write(messages);
        if (connected && state == State.WAITING) {
            pace.await(now);
        } else {
            slice.check();
        }
        return connected && state != State.ENDED;
    }

    @Override
    public Optional<Reply.NonBlockingSource> nonBlocking() {
        return events.isShared() && watch.whenReady(() -> {})
                ? Optional.of(this)
                : Optional.empty();
    }

    @Override
    public void open(Runnable ready) {
        pace.opened();
        boolean _ = watch.whenReady(ready);
    }

    @Override
    public State take(List<Message> messages) {
        State state = poll(messages, 0);
        events.complete(messages);
        return state;
    }

    private State poll(List<Message> messages, int bytesSoFar) {
        int bytes = bytesSoFar;
        while (bytes < pace.writeBytes()) {
            WatchSignal ready = watch.poll();
            if (ready == null) {
                return State.WAITING;
            }
            if (!add(ready, messages)) {
                return State.ENDED;
            }
            bytes += messages.getLast().size();
        }
        return State.MORE;
    }

    @Override
    public long nanosToNext() {
        return watch.nanosToNext();
    }

    @Override
    public long pauseNanos() {
        return pace.pauseNanos();
    }

    @Override
    public void close() {
        pace.closed();
        watch.close();
    }

    /// @return false for the last signal
    private boolean add(WatchSignal signal, List<Message> messages) {
        countEvent.run();
        return switch (signal) {
            case WatchSignal.Changed changed -> messages.add(events.changed(changed));
            case WatchSignal.Bookmark bookmark -> messages.add(events.bookmark(bookmark));
            case WatchSignal.Failed(var status) -> {
                messages.add(events.failed(status));
                yield false;
            }
            case WatchSignal.Ended _ -> false;
        };
    }

    @Override
    public void stop() {
        watch.close();
    }
}

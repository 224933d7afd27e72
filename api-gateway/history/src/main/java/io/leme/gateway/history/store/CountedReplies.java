package io.leme.gateway.history.store;

import io.leme.common.top.ClientName;
import io.leme.common.top.TrafficKind;
import io.leme.common.top.TrafficMeter;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the reply to one get, list or watch.
///
/// @param key of the object, or the prefix of the objects that were requested
record CountedReplies(TrafficMeter meter, String key, ClientName client) {
    Reply of(Reply reply) {
        return switch (reply) {
            case Reply.Full full -> {
                count(TrafficKind.READS, full.body().length);
                yield full;
            }
            case Reply.Chunked list ->
                    new Reply.Chunked(
                            list.code(), list.fields(), new ListSource(this, list.source()));
            case Reply.Stream watch ->
                    new Reply.Stream(
                            watch.code(), watch.fields(), new EventSource(this, watch.source()));
            case Reply.Upgrade other -> other;
        };
    }

    void countFailure() {
        count(TrafficKind.READS, 0);
    }

    private void count(TrafficKind kind, long bytes) {
        int weight = meter.sample(kind, bytes);
        if (weight > 0) {
            meter.add(kind, key, client, weight, bytes);
        }
    }

    private void countEvents(List<Message> messages, int from) {
        if (meter.isCounting()) {
            for (int i = from; i < messages.size(); i++) {
                count(TrafficKind.WATCHES, messages.get(i).size());
            }
        }
    }

    /// A list counts when it ends, with what was sent of it.
    private record ListSource(CountedReplies counts, Reply.Source source) implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            var bytes = new AtomicLong();
            try {
                source.writeTo(messages -> {
                    bytes.addAndGet(Message.size(messages));
                    return sink.write(messages);
                });
            } finally {
                counts.count(TrafficKind.READS, bytes.get());
            }
        }

        @Override
        public void stop() {
            source.stop();
        }
    }

    private record EventSource(CountedReplies counts, Reply.Source source) implements Reply.Source {
        @Override
        public void writeTo(Reply.Sink sink) throws InterruptedException {
            source.writeTo(messages -> {
                counts.countEvents(messages, 0);
                return sink.write(messages);
            });
        }

        @Override
        public Optional<Reply.NonBlockingSource> nonBlocking() {
            return source.nonBlocking().map(polled -> new PolledEventSource(counts, polled));
        }

        @Override
        public void stop() {
            source.stop();
        }
    }

    private record PolledEventSource(CountedReplies counts, Reply.NonBlockingSource source)
            implements Reply.NonBlockingSource {
        @Override
        public State take(List<Message> messages) {
            int before = messages.size();
            State state = source.take(messages);
            counts.countEvents(messages, before);
            return state;
        }

        @Override
        public void open(Runnable ready) {
            source.open(ready);
        }

        @Override
        public long nanosToNext() {
            return source.nanosToNext();
        }

        @Override
        public long pauseNanos() {
            return source.pauseNanos();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}

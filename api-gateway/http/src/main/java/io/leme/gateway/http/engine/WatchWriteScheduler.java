package io.leme.gateway.http.engine;

import com.linecorp.armeria.common.HttpResponseWriter;
import io.leme.gateway.http.Reply;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Distributes the watch streams of one event loop over several batchers, whose rounds are
/// staggered. If all streams were written at once, the last one would wait for all others, and so
/// would everything else that needs the processor.
///
/// Threads: any.
final class WatchWriteScheduler {
    private static final int BATCHERS = 8;

    /// So many streams in a row get the same batcher, so that a few watchers share a wake-up and a
    /// buffer too.
    private static final int STREAMS_IN_A_ROW = 16;

    private final List<WatchWriteBatcher> batchers;
    private final AtomicInteger opened = new AtomicInteger();

    WatchWriteScheduler(EventLoop loop) {
        batchers =
                IntStream.range(0, BATCHERS)
                        .mapToObj(index -> new WatchWriteBatcher(loop, (double) index / BATCHERS))
                        .toList();
    }

    /// Writes a source until it ends or the client disconnects.
    void open(Reply.NonBlockingSource source, HttpResponseWriter writer) {
        batchers.get(Math.floorMod(opened.getAndIncrement() / STREAMS_IN_A_ROW, BATCHERS))
                .open(source, writer);
    }
}

package io.leme.store.ratis.transport;

import io.leme.store.base.Ticker;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Detects a broken connection that the operating system has not reported.
///
/// After a partition of the network, TCP recovers only with its next retransmission, which can be
/// minutes later. So a quiet connection is pinged, replaced after [#SILENT_INTERVALS], and closed
/// after [#DEAD_INTERVALS]: until then the calls on it may still be answered by a member that was
/// paused. Intervals are counted and not measured, so that a pause of this process is one interval.
///
/// Threads: the event loop.
final class Liveness extends ChannelInboundHandlerAdapter {
    static final int SILENT_INTERVALS = 3;
    static final int DEAD_INTERVALS = 20;

    /// The shortest time after which TCP retransmits.
    private static final Duration RETRANSMISSION = Duration.ofMillis(200);

    private final Ticker ticker;
    private final Duration interval;
    private final Runnable ping;
    private final Runnable silent;
    private @Nullable ChannelHandlerContext context;
    private boolean heard = true;
    private int quietIntervals;
    private boolean waiting;
    private long waitingSinceNanos;

    Liveness(Duration interval, Runnable ping, Runnable silent, Ticker ticker) {
        this.ticker = ticker;
        this.interval = interval;
        this.ping = ping;
        this.silent = silent;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        long nanos = interval.toNanos();
        var checks =
                added.executor()
                        .scheduleWithFixedDelay(this::check, nanos, nanos, TimeUnit.NANOSECONDS);
        var _ = added.channel().closeFuture().addListener(_ -> checks.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext reading, Object bytes) {
        heard = true;
        waiting = false;
        reading.fireChannelRead(bytes);
    }

    void wrote() {
        if (!waiting) {
            waiting = true;
            waitingSinceNanos = ticker.nanos();
        }
    }

    /// Whether nothing has arrived since bytes were sent that TCP may have had to send again.
    boolean isUnanswered() {
        return waiting && ticker.nanos() - waitingSinceNanos > RETRANSMISSION.toNanos();
    }

    /// Closes the socket without waiting for anything that has to be sent first.
    void abort() {
        var _ = Objects.requireNonNull(context).close();
    }

    private void check() {
        quietIntervals = heard ? 0 : quietIntervals + 1;
        heard = false;
        switch (quietIntervals) {
            case 1 -> ping.run();
            case SILENT_INTERVALS -> silent.run();
            case DEAD_INTERVALS -> abort();
            default -> {}
        }
    }
}

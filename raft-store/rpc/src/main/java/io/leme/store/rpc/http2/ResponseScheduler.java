package io.leme.store.rpc.http2;

import io.leme.store.rpc.limit.LoopTurns;
import io.leme.store.rpc.limit.ResponseMemory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.StreamByteDistributor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Decides which responses of a connection are written next, and drops those that a client leaves
/// unread while memory is short. Flow control stays with Netty, which tells it what each stream has
/// to send.
///
/// Small and large responses wait in separate queues, which get equal parts of the bytes. So a
/// small one waits for at most two pieces of large ones, however many there are. The connection
/// yields its event loop after [LoopTurns#WRITE_BYTES].
///
/// Belongs to the connection's event loop.
public final class ResponseScheduler implements StreamByteDistributor {
    /// A stream writes at most this many bytes per turn. A backlog up to this size counts as small.
    static final int PIECE_BYTES = 32 << 10;

    /// Each write counts as at least this many bytes of the connection's turn. A smaller response
    /// is not worth dropping.
    static final int MIN_COST_BYTES = 1 << 10;

    /// A client keeps up while it reads at least one byte per this many bytes produced for it.
    private static final int SLOWEST_READER = 16;

    private final Http2ConnectionHandler handler;
    private final Channel connection;
    private final Http2Connection.PropertyKey key;
    private final ResponseMemory.Account unread;
    private final Deque<Backlog> small = new ArrayDeque<>();
    private final Deque<Backlog> large = new ArrayDeque<>();
    private int turnBytes;

    /// The number of bytes by which the queue of small responses is ahead of the other queue.
    private int smallLeadBytes;

    /// These bytes were produced since the client last kept up.
    private long lagBytes;

    private boolean wroteSinceCheck;
    private int closedInQueues;

    /// What one stream has to send.
    private static final class Backlog {
        private final StreamState state;
        private long bytes;
        private boolean queued;
        private boolean movedSinceCheck;

        Backlog(StreamState state) {
            this.state = state;
        }

        /// Frames without data, such as trailers, need no window.
        boolean canWrite() {
            return state.hasFrame() && state.windowSize() >= (bytes == 0 ? 0 : 1);
        }

        boolean isClosed() {
            return state.stream().state() == Http2Stream.State.CLOSED;
        }
    }

    private ResponseScheduler(
            Http2ConnectionHandler handler, Channel connection, ResponseMemory memory) {
        this.handler = handler;
        this.connection = connection;
        this.key = handler.connection().newKey();
        this.unread = memory.open(connection.eventLoop(), this::checkProgress);
    }

    /// Takes the place of the distributor that gRPC has chosen, for which it has no setting. Has to
    /// be called before the first stream.
    ///
    /// @return the unread responses of the connection
    public static ResponseMemory.Account install(
            Http2ConnectionHandler handler, Channel connection, ResponseMemory memory) {
        var scheduler = new ResponseScheduler(handler, connection, memory);
        try {
            var field =
                    DefaultHttp2RemoteFlowController.class.getDeclaredField(
                            "streamByteDistributor");
            field.setAccessible(true);
            field.set(handler.encoder().flowController(), scheduler);
        } catch (ReflectiveOperationException otherVersion) {
            throw new IllegalStateException("Netty's flow controller has changed", otherVersion);
        }
        return scheduler.unread;
    }

    @Override
    public void updateStreamableBytes(StreamState state) {
        Backlog backlog = state.stream().getProperty(key);
        if (backlog == null) {
            if (!state.hasFrame()) {
                return;
            }
            backlog = new Backlog(state);
            state.stream().setProperty(key, backlog);
        }
        count(backlog);
        if (!backlog.queued && backlog.canWrite()) {
            enqueue(backlog);
        } else if (backlog.queued && backlog.isClosed()) {
            forgetClosed();
        }
    }

    private void count(Backlog backlog) {
        long change = (backlog.state.hasFrame() ? backlog.state.pendingBytes() : 0) - backlog.bytes;
        backlog.movedSinceCheck |= backlog.bytes == 0 || change < 0;
        backlog.bytes += change;
        unread.add(change);
        lagBytes = Math.min(lagBytes + Math.max(0, change), unread.bytes());
        boolean behindOthers = unread.bytes() > backlog.bytes && lagBytes > unread.bytes() / 2;
        if (change > MIN_COST_BYTES && behindOthers && unread.isOverdrawn()) {
            // The drop is deferred, because the flow controller is updating its state.
            connection.eventLoop().execute(() -> drop(backlog));
        }
    }

    private void enqueue(Backlog backlog) {
        backlog.queued = true;
        if (backlog.bytes == 0) {
            small.addFirst(backlog);
        } else {
            (backlog.bytes <= PIECE_BYTES ? small : large).addLast(backlog);
        }
    }

    /// Bounds the queues of a client that cancels calls and never reads.
    private void forgetClosed() {
        if (++closedInQueues > (small.size() + large.size()) / 2) {
            closedInQueues = 0;
            small.removeIf(Backlog::isClosed);
            large.removeIf(Backlog::isClosed);
        }
    }

    /// Priorities are ignored, as in gRPC.
    @Override
    public void updateDependencyTree(int child, int parent, short weight, boolean exclusive) {}

    @Override
    public boolean distribute(int maxBytes, Writer writer) {
        int left = maxBytes;
        while (turnBytes < LoopTurns.WRITE_BYTES) {
            boolean largeIsDue = left > 0 && smallLeadBytes >= PIECE_BYTES && !large.isEmpty();
            boolean fromLarge = largeIsDue || small.isEmpty();
            Deque<Backlog> queue = fromLarge ? large : small;
            Backlog next = queue.peekFirst();
            if (next == null || (left <= 0 && next.bytes > 0)) {
                return next != null;
            }
            queue.removeFirst();
            // A response that has outgrown the small queue moves to the large queue without
            // writing.
            if (next.canWrite() && (fromLarge || next.bytes <= PIECE_BYTES)) {
                int bytes = write(next, Math.clamp(left, 0, PIECE_BYTES), writer);
                left -= bytes;
                int lead = smallLeadBytes + (fromLarge ? -bytes : bytes);
                smallLeadBytes = Math.clamp(lead, 0, 2 * PIECE_BYTES);
            }
            next.queued = next.canWrite();
            if (next.queued) {
                (fromLarge || next.bytes > PIECE_BYTES ? large : small).addLast(next);
            }
        }
        return false;
    }

    private int write(Backlog backlog, int maxBytes, Writer writer) {
        int bytes = Math.min(maxBytes, Http2CodecUtil.streamableBytes(backlog.state));
        wroteSinceCheck |= bytes > 0;
        lagBytes = Math.max(0, lagBytes - (long) SLOWEST_READER * bytes);
        turnBytes += Math.max(MIN_COST_BYTES, bytes);
        if (turnBytes >= LoopTurns.WRITE_BYTES) {
            LoopTurns.inNextTurn(connection.eventLoop(), this::resume);
        }
        writer.write(backlog.state.stream(), bytes);
        return bytes;
    }

    private void resume() {
        turnBytes = 0;
        connection.flush();
    }

    /// Drops stalled responses if memory is scarce. A stream that only waits for its turn while the
    /// connection makes progress has not stalled.
    private void checkProgress(boolean scarce) {
        for (Backlog backlog : backlogs()) {
            boolean moves = backlog.movedSinceCheck || (wroteSinceCheck && backlog.canWrite());
            backlog.movedSinceCheck = false;
            if (scarce && !moves) {
                drop(backlog);
            }
        }
        wroteSinceCheck = false;
    }

    private List<Backlog> backlogs() {
        List<Backlog> all = new ArrayList<>();
        try {
            handler.connection()
                    .forEachActiveStream(stream -> {
                        Backlog backlog = stream.getProperty(key);
                        return backlog == null || all.add(backlog);
                    });
        } catch (Http2Exception impossible) {
            throw new IllegalStateException(impossible);
        }
        return all;
    }

    /// Resets a stream with a code that does not say that a write was refused, and after which
    /// etcd's clients resume a watch.
    private void drop(Backlog backlog) {
        ChannelHandlerContext context = connection.pipeline().context(handler);
        if (context == null || backlog.bytes <= MIN_COST_BYTES) {
            return;
        }
        Http2Stream stream = backlog.state.stream();
        try {
            handler.decoder()
                    .frameListener()
                    .onRstStreamRead(context, stream.id(), Http2Error.CANCEL.code());
        } catch (Http2Exception broken) {
            handler.onError(context, false, broken);
        }
        var _ =
                handler.resetStream(
                        context,
                        stream.id(),
                        Http2Error.INTERNAL_ERROR.code(),
                        context.newPromise());
        // Netty would keep the response until the socket has taken the reset.
        stream.close();
        handler.flush(context);
    }
}

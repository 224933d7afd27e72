package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.RatisMessages;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// The two streams to a follower, and the messages with entries that it has not answered.
/// Heartbeats have their own stream, because entries may have to wait for the follower's disk.
///
/// Threads: one at a time sends, and the event loop reads the replies.
final class AppendStreams implements StreamListener {
    private static final int MAX_IN_FLIGHT = 32;

    /// A follower that has answered no entries for so long is sent them again on new streams.
    private static final Duration STALL = Duration.ofSeconds(10);

    private final Ticker ticker;
    private final Consumer<AppendEntriesReplyProto> onReply;
    private final Runnable onChange;
    private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
    private final PeerStream entries;
    private final PeerStream heartbeats;
    private boolean answered;
    private long progressNanos;

    /// Refusals of earlier messages tell nothing new.
    private long firstCurrentCallId;

    private volatile @Nullable Refusal refusal;
    private volatile String ending = "the stream has ended";

    private record Sent(long callId, long firstIndex) {}

    /// @param firstIndex of the refused message; [RaftLog#INVALID_LOG_INDEX] for a heartbeat
    /// @param wantedIndex the entry that the follower asks for
    record Refusal(long firstIndex, long wantedIndex) {}

    /// @param onChange runs after each reply, and when a stream has ended
    AppendStreams(
            FollowerLink link,
            Ticker ticker,
            Consumer<AppendEntriesReplyProto> onReply,
            Runnable onChange) {
        this.ticker = ticker;
        this.onReply = onReply;
        this.onChange = onChange;
        entries = link.open(RatisMessages.APPEND_ENTRIES, this);
        heartbeats = link.open(RatisMessages.APPEND_ENTRIES, this);
    }

    void send(AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0) {
            heartbeats.send(OutboundMessage.of(request));
            return;
        }
        synchronized (this) {
            if (inFlight.isEmpty()) {
                progressNanos = ticker.nanos();
            }
            inFlight.add(
                    new Sent(
                            request.getServerRequest().getCallId(),
                            request.getEntries(0).getIndex()));
        }
        entries.send(OutboundMessage.of(request));
    }

    /// Until the first reply only one message is in flight, because it may not fit the follower's
    /// log.
    synchronized boolean takesEntries() {
        return inFlight.size() < (answered ? MAX_IN_FLIGHT : 1) && entries.isReady();
    }

    synchronized boolean wasAnswered() {
        return answered;
    }

    /// The first entry that is sent and not answered.
    synchronized OptionalLong firstInFlight() {
        return inFlight.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(inFlight.getFirst().firstIndex);
    }

    boolean isUsable() {
        return entries.isUsable() && heartbeats.isUsable();
    }

    synchronized boolean isStalled() {
        return !inFlight.isEmpty() && ticker.nanos() - progressNanos > STALL.toNanos();
    }

    /// Whether entries have waited so long that a failure may be the follower's own timeout.
    synchronized boolean isSlow() {
        return ticker.nanos() - progressNanos > STALL.toNanos() / 2;
    }

    /// Why the streams are not usable.
    String ending() {
        return ending;
    }

    boolean hasRefusal() {
        return refusal != null;
    }

    /// If there is a refusal, the messages before `nextCallId` are no longer in flight.
    synchronized Optional<Refusal> takeRefusal(long nextCallId) {
        Optional<Refusal> taken = Optional.ofNullable(refusal);
        if (taken.isPresent()) {
            refusal = null;
            firstCurrentCallId = nextCallId;
            inFlight.clear();
        }
        return taken;
    }

    /// Replies to what was sent are still passed on.
    void complete() {
        entries.complete();
        heartbeats.complete();
    }

    @Override
    public void onMessage(byte[] message) {
        AppendEntriesReplyProto reply =
                RatisMessages.parse(AppendEntriesReplyProto.parser(), message);
        record(reply);
        onReply.accept(reply);
        onChange.run();
    }

    private synchronized void record(AppendEntriesReplyProto reply) {
        long callId = reply.getServerReply().getCallId();
        long firstIndex = RaftLog.INVALID_LOG_INDEX;
        while (!reply.getIsHearbeat()
                && !inFlight.isEmpty()
                && inFlight.getFirst().callId <= callId) {
            firstIndex = inFlight.remove().firstIndex;
            progressNanos = ticker.nanos();
        }
        answered = true;
        if (reply.getResult() == AppendResult.INCONSISTENCY
                && callId >= firstCurrentCallId
                && refusal == null) {
            refusal = new Refusal(firstIndex, reply.getNextIndex());
        }
    }

    @Override
    public void onCompleted() {
        onChange.run();
    }

    @Override
    public void onFailure(StreamException failure) {
        ending = failure.toString();
        onChange.run();
    }
}

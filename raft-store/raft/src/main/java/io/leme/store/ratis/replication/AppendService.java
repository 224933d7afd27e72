package io.leme.store.ratis.replication;

import io.leme.store.consensus.PeerCounters;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.RatisMessages;
import io.leme.store.ratis.transport.StreamException;
import io.leme.store.ratis.transport.StreamListener;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;

/// Serves the streams on which leaders send entries and heartbeats.
///
/// Also notices when the last stream of a term's leader breaks. A stream that the leader completes
/// is no sign of its end.
///
/// Threads: the event loop, and replies leave from the thread that writes the log.
public final class AppendService {
    private static final long NO_MESSAGE = -1;

    private final RaftServerAsynchronousProtocol ratis;
    private final RaftCallFilter filter;
    private final AppendSerializer turns;
    private final FollowerCommit commits;
    private final LongConsumer broken;
    private final Set<Call> open = new HashSet<>();

    /// @param broken gets the term of a leader whose streams have broken
    public AppendService(
            RaftServerAsynchronousProtocol ratis,
            RaftCallFilter filter,
            AppendSerializer turns,
            FollowerCommit commits,
            LongConsumer broken) {
        this.ratis = ratis;
        this.filter = filter;
        this.turns = turns;
        this.commits = commits;
        this.broken = broken;
    }

    public StreamListener accept(PeerStream stream) {
        var call = new Call(stream);
        open.add(call);
        return call;
    }

    private final class Call implements StreamListener {
        private final PeerStream stream;
        private long term = NO_MESSAGE;
        private Consumer<AppendEntriesRequestProto> check = _ -> {};

        /// Completes when all messages so far are answered.
        private volatile CompletableFuture<Void> answered = CompletableFuture.completedFuture(null);

        Call(PeerStream stream) {
            this.stream = stream;
        }

        @Override
        public void onMessage(byte[] message) {
            AppendEntriesRequestProto request =
                    RatisMessages.parse(AppendEntriesRequestProto.parser(), message);
            if (term == NO_MESSAGE) {
                // All messages of a stream have the same sender, recipient and term.
                check = filter.admitAppends(request, stream);
            }
            check.accept(request);
            term = request.getLeaderTerm();
            Runnable append = () -> append(request);
            if (!turns.tryAppend(request, append)) {
                stream.offload("raft-append", () -> turns.waitAndAppend(request, append));
            }
        }

        /// Replies leave in the order of their requests.
        private void append(AppendEntriesRequestProto request) {
            try {
                answered =
                        ratis.appendEntriesAsync(request)
                                .thenAcceptBoth(answered, (reply, _) -> reply(reply));
            } catch (IOException refused) {
                throw StreamException.of(refused);
            }
            var _ =
                    answered.exceptionally(failure -> {
                        stream.fail(StreamException.of(failure));
                        return null;
                    });
        }

        private void reply(AppendEntriesReplyProto reply) {
            commits.acknowledging(reply);
            stream.send(OutboundMessage.of(reply));
        }

        @Override
        public void onCompleted() {
            open.remove(this);
            var _ = answered.thenRun(stream::complete);
        }

        @Override
        public void onFailure(StreamException failure) {
            open.remove(this);
            if (failure.status() != GrpcCode.UNAVAILABLE
                    && failure.status() != GrpcCode.CANCELLED) {
                return;
            }
            stream.counters().ifPresent(PeerCounters::receivingFailed);
            if (term != NO_MESSAGE && open.stream().noneMatch(other -> other.term == term)) {
                broken.accept(term);
            }
        }
    }
}

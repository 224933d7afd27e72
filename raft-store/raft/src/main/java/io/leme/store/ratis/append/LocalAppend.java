package io.leme.store.ratis.append;

import io.leme.store.consensus.EntryLog.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Appends entries to the log of this member, which must lead. Calls Ratis' division directly:
/// through the server's client API every entry would pass two more threads.
public final class LocalAppend {
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol log;
    private final AtomicLong calls = new AtomicLong();
    private final ClientId client = ClientId.randomId();

    public LocalAppend(RaftServer.Division division) {
        this.division = division;
        this.log = (RaftClientAsynchronousProtocol) division;
    }

    public CompletableFuture<Outcome> append(ByteBuffer bytes) {
        ProposedEntry entry = new ProposedEntry(bytes);
        RaftClientRequest request =
                RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(division.getId())
                        .setGroupId(division.getMemberId().getGroupId())
                        .setCallId(calls.incrementAndGet())
                        .setMessage(entry)
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        try {
            return log.submitClientRequestAsync(request)
                    .handle((reply, failure) -> outcome(entry, reply, failure));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.completedFuture(outcome(entry, null, e));
        }
    }

    private static Outcome outcome(
            ProposedEntry entry, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (reply != null && reply.isSuccess()) {
            return new Outcome.Committed();
        }
        Throwable cause = reply == null ? failure : reply.getException();
        String why = cause == null ? "no reason given" : cause.getClass().getSimpleName();
        return entry.mayBeAppended() ? new Outcome.Unknown(why) : new Outcome.NotAppended(why);
    }
}

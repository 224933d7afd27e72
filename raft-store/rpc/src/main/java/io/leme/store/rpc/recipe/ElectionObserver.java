package io.leme.store.rpc.recipe;

import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.BlockingSender;
import io.leme.wire.election.LeaderResponse;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;

/// One observer of an election. Sends what the leader has proclaimed, each change of it, and the
/// same of the next leaders, until the client disconnects.
///
/// Threads: [#send()] runs on a thread of its own. A slow client blocks it, and with it the watcher
/// from which it reads.
final class ElectionObserver implements BlockingCall.Sender {
    private final LoopbackClient client;
    private final LockQueue queue;
    private final BlockingSender<LeaderResponse> sender;

    private record Leader(ResponseHeader header, KeyValue kv) {}

    ElectionObserver(
            LoopbackClient client, LockQueue queue, StreamObserver<LeaderResponse> observer) {
        this.client = client;
        this.queue = queue;
        this.sender = new BlockingSender<>(observer);
    }

    @Override
    public void send() throws StatusException {
        while (true) {
            Leader leader = awaitLeader();
            send(leader);
            sendChanges(leader);
        }
    }

    private Leader awaitLeader() throws StatusException {
        RangeResponse oldest = client.range(queue.oldest());
        if (oldest.getKvsCount() > 0) {
            return new Leader(oldest.getHeader(), oldest.getKvs(0));
        }
        Leader[] found = new Leader[1];
        client.watch(
                WatchCreateRequest.newBuilder()
                        .setKey(queue.prefix())
                        .setRangeEnd(queue.end())
                        .setStartRevision(oldest.getHeader().getRevision())
                        .build(),
                (header, event) -> {
                    found[0] = new Leader(headerOf(event.getKv(), header), event.getKv());
                    return event.getType() == Event.EventType.PUT;
                });
        return found[0];
    }

    /// The header of a watch response has the revision of its last event. The key may have changed
    /// again by then.
    private static ResponseHeader headerOf(KeyValue kv, ResponseHeader header) {
        return header.toBuilder().setRevision(kv.getModRevision()).build();
    }

    /// Sends each change of the leader's key until it is deleted.
    private void sendChanges(Leader leader) throws StatusException {
        client.watch(
                WatchCreateRequest.newBuilder()
                        .setKey(leader.kv.getKey())
                        .setStartRevision(leader.header.getRevision() + 1)
                        .build(),
                (header, event) -> {
                    boolean deleted = event.getType() == Event.EventType.DELETE;
                    if (!deleted) {
                        send(new Leader(header, event.getKv()));
                    }
                    return deleted;
                });
    }

    private void send(Leader leader) throws StatusException {
        sender.send(LeaderResponse.newBuilder().setHeader(leader.header).setKv(leader.kv).build());
    }
}

package io.leme.client.fake;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// Watch service for prefixes: every range is treated as the prefix that it begins with.
public final class FakeWatch extends WatchGrpc.WatchImplBase {
    private final FakeStore store;
    private final List<FakeWatchStream> open = new CopyOnWriteArrayList<>();
    private final List<WatchCreateRequest> created = new CopyOnWriteArrayList<>();
    private final List<Long> cancelled = new CopyOnWriteArrayList<>();
    private final AtomicInteger streams = new AtomicInteger();
    private final AtomicInteger progressAnswers = new AtomicInteger();
    private volatile long lag;
    private volatile int fragmentsBeforeBreak = -1;
    private volatile boolean repeatsResponses;
    private volatile boolean readsRequests = true;
    private volatile String refusal = "";

    FakeWatch(FakeStore store) {
        this.store = store;
    }

    /// Splits each response into fragments of one event, and breaks the stream, once, after so
    /// many.
    public void breakAfterFragments(int fragments) {
        fragmentsBeforeBreak = fragments;
    }

    /// Sends every response twice.
    public void repeatResponses() {
        repeatsResponses = true;
    }

    /// Refuses every new watcher.
    public void refuse(String reason) {
        refusal = reason;
    }

    /// Reads at most one more request of each stream, until [#resumeReading].
    public void pauseReading() {
        readsRequests = false;
    }

    public void resumeReading() {
        readsRequests = true;
        open.forEach(FakeWatchStream::readNextRequest);
    }

    /// Ends every open stream.
    public void drop(Status status) {
        List<FakeWatchStream> all = List.copyOf(open);
        forgetStreams();
        all.forEach(stream -> stream.end(status));
    }

    void forgetStreams() {
        open.forEach(FakeWatchStream::detach);
        open.clear();
    }

    /// Sends the revision to every watcher that requested progress notifications.
    public void sendProgress() {
        open.forEach(FakeWatchStream::sendProgress);
    }

    /// Sends a response to every watcher, whatever it has asked for.
    public void send(WatchResponse.Builder response) {
        open.forEach(stream -> stream.sendToAll(response));
    }

    /// Reports a revision that is this much behind the store's.
    public void lagBy(long revisions) {
        lag = revisions;
    }

    long lag() {
        return lag;
    }

    /// The number of progress requests that were answered.
    public int progressAnswers() {
        return progressAnswers.get();
    }

    void recordProgressAnswer() {
        progressAnswers.incrementAndGet();
    }

    /// The number of streams so far.
    public int streams() {
        return streams.get();
    }

    public int openStreams() {
        return open.size();
    }

    /// The start revisions of all watchers so far, in order.
    public List<Long> starts() {
        return created.stream().map(WatchCreateRequest::getStartRevision).toList();
    }

    public List<Long> cancelled() {
        return List.copyOf(cancelled);
    }

    /// The number of responses that were passed to the transport.
    public int sentResponses() {
        return open.stream().mapToInt(FakeWatchStream::sentResponses).sum();
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
        streams.incrementAndGet();
        FakeWatchStream stream =
                new FakeWatchStream(this, store, (ServerCallStreamObserver<WatchResponse>) client);
        open.add(stream);
        return stream;
    }

    void recordCreate(WatchCreateRequest request) {
        created.add(request);
    }

    void recordCancel(long id) {
        cancelled.add(id);
    }

    void remove(FakeWatchStream stream) {
        open.remove(stream);
    }

    boolean readsRequests() {
        return readsRequests;
    }

    String refusal() {
        return refusal;
    }

    /// The messages to send for a response, with the configured faults.
    List<WatchResponse> applyFaults(WatchResponse answer) {
        if (fragmentsBeforeBreak >= 0) {
            return fragments(answer);
        }
        return repeatsResponses ? List.of(answer, answer) : List.of(answer);
    }

    /// Whether to break the stream now; true once.
    boolean breaksAfterFragments(int fragments) {
        if (fragmentsBeforeBreak >= 0 && fragments == fragmentsBeforeBreak) {
            fragmentsBeforeBreak = -1;
            return true;
        }
        return false;
    }

    private static List<WatchResponse> fragments(WatchResponse answer) {
        List<WatchResponse> fragments = new ArrayList<>();
        for (int i = 0; i < answer.getEventsCount(); i++) {
            fragments.add(
                    answer.toBuilder()
                            .clearEvents()
                            .addEvents(answer.getEvents(i))
                            .setFragment(i < answer.getEventsCount() - 1)
                            .build());
        }
        return fragments;
    }
}

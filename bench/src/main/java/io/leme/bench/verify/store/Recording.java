package io.leme.bench.verify.store;

import io.leme.bench.verify.RoundRecorder;
import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/// Collects the history while the clients run.
///
/// Thread-safe.
final class Recording extends RoundRecorder {
    private final RangeResponse base;
    private final boolean ofNamespace;
    private final Queue<Commit> commits = new ConcurrentLinkedQueue<>();
    private final Queue<Call<TxnRequest, TxnResponse>> kvCalls = new ConcurrentLinkedQueue<>();
    private final Queue<Call<Long, CompactionResponse>> compactions = new ConcurrentLinkedQueue<>();
    private final Queue<WatchRecord> watches = new ConcurrentLinkedQueue<>();
    private final Queue<LeaseLife> leases = new ConcurrentLinkedQueue<>();
    private final AtomicLong values = new AtomicLong();
    private final AtomicLong seenRevision;
    private volatile long recordedRevision;
    private volatile long lastWriteInvoked = System.nanoTime();
    private volatile long lastReadInvoked = System.nanoTime();
    private volatile boolean spaceExceeded;

    /// @param base all keys before the clients begin
    Recording(RangeResponse base) {
        this(base, new RoundRecorder(), false);
    }

    /// The recording of a namespace, which shares the revisions of its store with others.
    Recording(RangeResponse base, RoundRecorder round) {
        this(base, round, true);
    }

    private Recording(RangeResponse base, RoundRecorder round, boolean ofNamespace) {
        super(round);
        this.base = base;
        this.ofNamespace = ofNamespace;
        this.recordedRevision = baseRevision();
        this.seenRevision = new AtomicLong(baseRevision());
    }

    History history() {
        return new History(
                base,
                List.copyOf(commits),
                List.copyOf(kvCalls),
                List.copyOf(compactions),
                List.copyOf(watches),
                List.copyOf(leases));
    }

    /// Whether a write and a linearizable read have succeeded that were sent after this time.
    boolean servedSince(long nanos) {
        return lastWriteInvoked - nanos > 0 && lastReadInvoked - nanos > 0;
    }

    /// Whether a write was refused for lack of space since the last call.
    boolean takeSpaceExceeded() {
        boolean was = spaceExceeded;
        spaceExceeded = false;
        return was;
    }

    /// Whether the events of all revisions that clients have seen are recorded.
    boolean isComplete() {
        return recordedRevision >= seenRevision();
    }

    /// The last revision whose events are recorded.
    long recordedRevision() {
        return recordedRevision;
    }

    long baseRevision() {
        return base.getHeader().getRevision();
    }

    /// The highest revision of any response.
    long seenRevision() {
        return seenRevision.get();
    }

    /// A value that no other request has.
    String uniqueValue() {
        return "v" + values.incrementAndGet();
    }

    void addKvCall(Call<TxnRequest, TxnResponse> call) {
        kvCalls.add(call);
        if (call.outcome().failedWith("database space exceeded")) {
            spaceExceeded = true;
        }
        call.outcome()
                .value()
                .ifPresent(response -> {
                    seenRevision.accumulateAndGet(response.getHeader().getRevision(), Math::max);
                    if (Transactions.hasWritten(response)
                            && response.getResponses(0).hasResponsePut()) {
                        lastWriteInvoked = call.invoked();
                    } else if (Transactions.onlyRange(call.request())
                            .filter(range -> !range.getSerializable())
                            .isPresent()) {
                        lastReadInvoked = call.invoked();
                    }
                });
    }

    void addCompaction(Call<Long, CompactionResponse> call) {
        compactions.add(call);
    }

    boolean isOfNamespace() {
        return ofNamespace;
    }

    /// Whether the next events may have this revision.
    boolean mayFollow(long revision) {
        return ofNamespace ? revision > recordedRevision : revision == recordedRevision + 1;
    }

    /// Records the revisions of a gap before it as commits without events.
    void add(Commit commit) {
        for (long skipped = recordedRevision + 1; skipped < commit.revision(); skipped++) {
            commits.add(new Commit(skipped, List.of(), commit.receivedNanos()));
        }
        commits.add(commit);
        recordedRevision = commit.revision();
    }

    void add(WatchRecord watch) {
        watches.add(watch);
    }

    void add(LeaseLife lease) {
        leases.add(lease);
    }
}

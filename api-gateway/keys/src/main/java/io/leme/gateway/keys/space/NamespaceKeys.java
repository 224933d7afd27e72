package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorReason;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.LeaseIds;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.keys.watch.KeyFeed;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/// The key space of one namespace, for as long as that has one UID.
///
/// Threads: any.
public final class NamespaceKeys implements AutoCloseable {
    /// The prefix and the numbers of a key in a response.
    private static final long KEY_BYTES = 100;

    private final SpaceContext context;
    private final NamespaceGuard guard;
    private final KeyTranslation translation;
    private final KeyFeed feed;
    private final KeyQuota quota;
    private final NamespaceLeases leases;
    private final LongSupplier seenRevision;
    private final Set<OpenCall> calls = new HashSet<>();

    /// The memory of the open calls and their watchers.
    private long heldBytes;

    /// The result of an operation.
    ///
    /// @param revision of the store after it
    public record Result(ResponseOp response, long revision) {}

    /// @param eventBytes the limit of its recent events
    /// @param seenRevision if the store is below it, the store has gone back
    NamespaceKeys(
            SpaceContext context,
            ApiObject namespace,
            LongSupplier eventBytes,
            StoreRoom room,
            LongSupplier seenRevision) {
        var layout = new SpaceLayout(context.root(), namespace.meta().uid());
        this.context = context;
        this.seenRevision = seenRevision;
        this.guard = new NamespaceGuard(context, namespace);
        this.translation =
                new KeyTranslation(layout, new LeaseIds(context.store(), layout, context.random()));
        this.feed = new KeyFeed(context.store(), translation, eventBytes);
        this.quota = new KeyQuota(context, guard, layout, feed, room);
        this.leases = new NamespaceLeases(context, guard, translation, quota);
    }

    /// Runs an operation whose rights the caller has.
    public Result run(RequestOp operation, KeyCaller caller) {
        Operations.forEach(
                operation, each -> requireReadable(each.getRequestRange().getRevision(), caller));
        RequestOp stored = translation.stored(operation, leases.attachable());
        try {
            if (Operations.isWrite(stored) && Operations.any(stored, KeyCalls::returnsKeys)) {
                KeyAmounts usage = feed.counted().usage();
                context.store()
                        .reserveForWrite(
                                stored,
                                feed.largestBytes() + KEY_BYTES,
                                usage.bytes() + KEY_BYTES * usage.keys());
            }
            NamespaceGuard.Done done =
                    Operations.any(stored, RequestOp::hasRequestPut)
                            ? quota.write(stored, caller.author())
                            : guard.run(stored, caller.author());
            return new Result(translation.local(done.response()), done.revision());
        } catch (InterruptedException _) {
            throw KeyErrors.interrupted();
        }
    }

    /// Treats the revisions before the window of the ordinary API as compacted, unless the caller
    /// may read the history.
    public void requireReadable(long revision, KeyCaller caller) {
        if (!isReadable(revision, caller)) {
            throw KeyErrors.of(ErrorReason.COMPACTED);
        }
    }

    /// @param revision 0 for the current one
    public boolean isReadable(long revision, KeyCaller caller) {
        return revision <= 0
                || revision >= context.oldestRevision().getAsLong()
                || caller.mayReadHistory();
    }

    public RangeResponse range(RangeRequest request, KeyCaller caller) {
        return run(Operations.of(request), caller).response().getResponseRange();
    }

    public NamespaceLeases leases() {
        return leases;
    }

    /// @throws ApiException Forbidden unless the caller may read the history
    public NamespaceHistory history(KeyCaller caller) {
        caller.requireHistory();
        return new NamespaceHistory(context.store(), guard, translation);
    }

    /// etcd lets a watch start in the future. After a restore, such a revision is a lost one.
    boolean isLost(long startRevision, long current) {
        return startRevision > current + 1 && current < seenRevision.getAsLong();
    }

    /// The current revision of the store.
    public long revision() {
        return guard.revision();
    }

    public KeyAmounts limits() {
        return quota.limits();
    }

    public KeyAmounts usage() {
        try {
            return feed.counted().usage();
        } catch (InterruptedException _) {
            throw KeyErrors.interrupted();
        }
    }

    /// Admits a call that stays open. The caller has to close it.
    public OpenCall open(KeyCaller caller) {
        var call = new OpenCall(this, caller);
        synchronized (this) {
            guard.requireExisting();
            charge(OpenCall.BYTES);
            calls.add(call);
        }
        return call;
    }

    /// One namespace gets an eighth of the gateway's memory at most.
    synchronized void charge(long bytes) {
        MemoryBudget memory = context.store().memory();
        if (bytes > 0
                && (heldBytes + bytes > memory.totalBytes() / 8 || !memory.hasRoom(heldBytes))) {
            throw KeyErrors.tooMany("watchers and open calls");
        }
        heldBytes += bytes;
        memory.addResident(bytes);
    }

    synchronized void closed(OpenCall call) {
        if (calls.remove(call)) {
            charge(-OpenCall.BYTES);
        }
    }

    synchronized boolean hasOpenCalls() {
        return !calls.isEmpty();
    }

    SpaceContext context() {
        return context;
    }

    NamespaceGuard guard() {
        return guard;
    }

    KeyFeed feed() {
        return feed;
    }

    KeyTranslation translation() {
        return translation;
    }

    boolean isEnded() {
        return guard.isEnded() || feed.isClosed();
    }

    /// Open calls end at their next check.
    @Override
    public void close() {
        guard.end();
        feed.close();
    }
}

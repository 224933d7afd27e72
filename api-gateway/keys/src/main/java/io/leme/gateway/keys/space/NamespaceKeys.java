package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorReason;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.EncodedRange;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.LeaseIds;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.space.Amounts;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The key space of one namespace, for as long as that has one UID.
///
/// Threads: any.
public final class NamespaceKeys {
    private final SpaceContext context;
    private final NamespaceGuard guard;
    private final KeyTranslation translation;

    private final KeyUsage usage;
    private final NamespaceOperations operations;
    private final NamespaceLeases leases;
    private final Set<OpenCall> calls = new HashSet<>();

    /// The callers whose rights are being confirmed, by [KeyCaller#access].
    private final Set<Object> confirming = ConcurrentHashMap.newKeySet();

    /// The memory of the open calls.
    private long heldBytes;

    /// The result of an operation.
    ///
    /// @param revision of the store after it
    public record Result(ResponseOp response, long revision) {}

    NamespaceKeys(SpaceContext shared, ApiObject namespace) {
        var layout = new SpaceLayout(shared.root(), namespace.meta().uid());
        this.context = shared.in(namespace.meta().name(), layout);
        this.guard = new NamespaceGuard(context, namespace);
        this.translation =
                new KeyTranslation(layout, new LeaseIds(shared.store(), layout, context.random()));
        this.usage = new KeyUsage(context, layout);
        this.leases = new NamespaceLeases(context, guard, translation, usage);
        this.operations = new NamespaceOperations(guard, translation, leases, usage);
    }

    /// Runs an operation whose rights the caller has.
    public Result run(RequestOp operation, KeyCaller caller) {
        Operations.forEach(
                operation, each -> requireReadable(each.getRequestRange().getRevision(), caller));
        return operations.run(operation, caller.author());
    }

    /// Like [#run], for a request without a thread. Only a thread can ask for the right to the
    /// history.
    public CompletableFuture<Result> start(RequestOp operation, Sender sender) {
        if (Operations.any(operation, each -> !isRecent(each.getRequestRange().getRevision()))) {
            throw KeyErrors.needsThread();
        }
        return operations.start(operation, sender);
    }

    /// Starts a range on the event loop, and leaves its response encoded.
    public CompletableFuture<EncodedRange> list(RangeRequest range, KeyCalls.Immediate sender) {
        if (!isRecent(range.getRevision())) {
            throw KeyErrors.needsThread();
        }
        return guard.list(translation.stored(range), sender);
    }

    /// See [KeyCalls#immediate].
    public KeyCalls.Immediate immediate(
            Supplier<Author> author, LongPredicate room, Consumer<ByteBuffer> lists) {
        return context.store().immediate(author, room, lists);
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
        return isRecent(revision) || caller.mayReadHistory();
    }

    private boolean isRecent(long revision) {
        return revision <= 0 || revision >= context.oldestRevision().getAsLong();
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

    /// The current revision of the store.
    public long revision() {
        return guard.revision();
    }

    public Amounts limits() {
        return context.limits().of(guard.name());
    }

    public Amounts usage() {
        return usage.read(false).getUsed();
    }

    /// See [KeyUsage#sweep].
    boolean hasNewUsage() {
        return usage.sweep();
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
    private void charge(long bytes) {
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

    /// Ends the open calls whose callers have lost a right. Equal callers share one check, which
    /// has a thread of its own, because it may wait for a webhook.
    void confirmCalls() {
        openCalls().stream()
                .collect(Collectors.groupingBy(call -> call.caller().access()))
                .forEach((access, same) -> {
                    if (confirming.add(access)) {
                        Thread.startVirtualThread(() -> confirm(access, same));
                    }
                });
    }

    private void confirm(Object access, List<OpenCall> same) {
        try {
            same.getFirst().caller().confirm();
        } catch (RuntimeException failure) {
            ApiException refusal =
                    failure instanceof ApiException api
                            ? api
                            : ApiErrors.retryLater("the rights of the call can't be confirmed");
            same.forEach(call -> call.unconfirmed(refusal));
        } finally {
            confirming.remove(access);
        }
    }

    private synchronized List<OpenCall> openCalls() {
        return List.copyOf(calls);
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

    KeyTranslation translation() {
        return translation;
    }

    public boolean isEnded() {
        return guard.isEnded();
    }

    /// Refuses all further operations, and ends the open calls. Another key space may have the name
    /// by now, which clients find when they come back.
    void end() {
        guard.end();
        ApiException reason =
                ApiErrors.serviceUnavailable(
                        "the keys of namespace %s have ended".formatted(guard.name()));
        openCalls().forEach(call -> call.fail(reason));
    }
}

package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.EncodedRange;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.Sender;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/// Runs stored operations only while their namespace exists, by a comparison with the version of
/// its object in the same transaction.
///
/// Threads: any.
final class NamespaceGuard {
    private static final String UNMET = "a condition has failed";

    private final SpaceContext context;
    private final String name;
    private final String uid;
    private volatile State state;
    private volatile boolean ended;

    /// The revision that has created the namespace; 0 until it is needed.
    private volatile long created;

    private record State(Compare unchanged, boolean terminating) {}

    /// The result of an operation.
    ///
    /// @param revision of the store after it
    record Done(ResponseOp response, long revision) {}

    NamespaceGuard(SpaceContext context, ApiObject namespace) {
        this.context = context;
        this.name = namespace.meta().name();
        this.uid = namespace.meta().uid();
        this.state = stateOf(namespace);
    }

    String name() {
        return name;
    }

    String uid() {
        return uid;
    }

    boolean isEnded() {
        return ended;
    }

    /// Refuses all further operations.
    void end() {
        ended = true;
    }

    /// @throws ApiException NotFound if the namespace has ended
    void requireExisting() {
        if (ended) {
            throw ApiErrors.notFound(new GroupResource("", "namespaces"), name);
        }
    }

    Done run(RequestOp operation, Author author) {
        return await(sender -> run(operation, List.of(), sender), author);
    }

    /// The end of work that has changed nothing, because the namespace has changed or a further
    /// condition has failed.
    static <T> CompletableFuture<T> unmet() {
        return CompletableFuture.failedFuture(
                new StoreException(ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, UNMET));
    }

    static boolean isUnmet(Throwable failure) {
        return KeyErrors.cause(failure) instanceof StoreException store
                && store.text().equals(UNMET);
    }

    /// Does work on this thread, and again whenever it fails with [#unmet].
    <T> T await(Function<Sender, CompletableFuture<T>> work, Author author) {
        while (true) {
            Optional<T> done = attempt(work, author);
            if (done.isPresent()) {
                return done.get();
            }
        }
    }

    /// Does work on this thread.
    ///
    /// @return empty if it has failed with [#unmet]
    <T> Optional<T> attempt(Function<Sender, CompletableFuture<T>> work, Author author) {
        try {
            return Optional.of(work.apply(context.store().waiting(author)).join());
        } catch (CompletionException failure) {
            if (!isUnmet(failure)) {
                throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
            }
        }
        refresh();
        return Optional.empty();
    }

    RangeResponse read(RangeRequest range) {
        return run(Operations.of(range), Author.NONE).response().getResponseRange();
    }

    /// Reads what the answering member has, without a round of the quorum.
    ///
    /// @return empty if that member has another version of the namespace
    Optional<RangeResponse> readLocally(RangeRequest.Builder range) {
        RequestOp local = Operations.of(range.setSerializable(true).build());
        return attempt(sender -> run(local, List.of(), sender), Author.NONE)
                .map(done -> done.response().getResponseRange());
    }

    /// Like [#requireExisting], but asks the answering member. That may lag behind the quorum.
    void requireExistingLocally() {
        var _ = readLocally(count());
        requireExisting();
    }

    /// The current revision of the store.
    long revision() {
        return read(count().build()).getHeader().getRevision();
    }

    private RangeRequest.Builder count() {
        return RangeRequest.newBuilder().setKey(state.unchanged().getKey()).setCountOnly(true);
    }

    /// The first revision from which a watcher may go on that has all events before `from`. If
    /// another namespace had the name then, the watcher may have its keys, whose end it would never
    /// see.
    long firstWatchable(long from) {
        var key = RangeRequest.newBuilder().setKey(state.unchanged().getKey()).setKeysOnly(true);
        if (created == 0) {
            created = read(key.build()).getKvs(0).getCreateRevision();
        }
        try {
            return from > created
                            || from <= 1
                            || read(key.setRevision(from - 1).build()).getKvsCount() == 0
                    ? 0
                    : created + 1;
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.COMPACTED)) {
                throw failure;
            }
            return created + 1;
        }
    }

    /// The comparison that holds while the namespace is unchanged.
    ///
    /// @param adds whether the write may add to the namespace
    Compare unchanged(boolean adds, Sender sender) {
        requireExisting();
        State known = state;
        if (known.terminating() && adds) {
            if (!sender.mayWait()) {
                throw KeyErrors.needsThread();
            }
            refresh();
            requireExisting();
            throw ApiErrors.forbidden(
                    KeyRight.RESOURCE.groupResource(),
                    "",
                    "unable to create new content in namespace %s because it is being terminated"
                            .formatted(name));
        }
        return known.unchanged();
    }

    /// @param conditions have to hold beside the guard
    CompletableFuture<Done> run(RequestOp operation, List<Compare> conditions, Sender sender) {
        Compare unchanged = unchanged(Operations.any(operation, RequestOp::hasRequestPut), sender);
        // The store limits what a transaction may read, and a nested one would pass the log. So the
        // guard follows these reads.
        if (Operations.isList(operation)
                || (operation.hasRequestTxn() && !Operations.isWrite(operation))) {
            return unguarded(operation, sender)
                    .thenCompose(read -> confirm(unchanged, read, read.revision(), true, sender));
        }
        var guard = TxnRequest.newBuilder().addCompare(unchanged).addAllCompare(conditions);
        return guarded(guard.addSuccess(operation).build(), operation, sender)
                .thenApply(response ->
                        new Done(response.getResponses(0), response.getHeader().getRevision()))
                .exceptionallyCompose(failure -> {
                    if (!(KeyErrors.cause(failure) instanceof StoreException store
                            && store.is(ErrorReason.TOO_MANY_OPERATIONS)
                            && operation.hasRequestTxn())) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    // A nested transaction may have fewer operations than etcd's clients rely on,
                    // so the largest ones follow their guard. If the namespace ends in between,
                    // they count as made before that.
                    TxnRequest alone = guard.clearSuccess().build();
                    return sender.mayWait()
                            ? guarded(alone, Operations.of(alone), sender)
                                    .thenCompose(_ -> unguarded(operation, sender))
                            : CompletableFuture.failedFuture(KeyErrors.needsThread());
                });
    }

    CompletableFuture<EncodedRange> list(RangeRequest range, KeyCalls.Immediate sender) {
        Compare unchanged = unchanged(false, sender);
        return sender.list(range)
                .thenCompose(read -> confirm(unchanged, read, read.revision(), true, sender));
    }

    private CompletableFuture<TxnResponse> guarded(
            TxnRequest guard, RequestOp operation, Sender sender) {
        return context.store()
                .txn(guard, operation, sender)
                .thenCompose(response ->
                        response.getSucceeded()
                                ? CompletableFuture.completedFuture(response)
                                : unmet());
    }

    private CompletableFuture<Done> unguarded(RequestOp operation, Sender sender) {
        var result = ResponseOp.newBuilder();
        return operation.hasRequestRange()
                ? sender.read(KVGrpc.getRangeMethod(), operation.getRequestRange())
                        .thenApply(read ->
                                new Done(
                                        result.setResponseRange(read).build(),
                                        read.getHeader().getRevision()))
                : context.store()
                        .txn(operation.getRequestTxn(), operation, sender)
                        .thenApply(done ->
                                new Done(
                                        result.setResponseTxn(done).build(),
                                        done.getHeader().getRevision()));
    }

    /// Checks the namespace at the revision of a read, or later. That takes no round of the quorum
    /// while the same member answers.
    private static <T> CompletableFuture<T> confirm(
            Compare unchanged, T read, long revision, boolean local, Sender sender) {
        var request =
                RangeRequest.newBuilder()
                        .setKey(unchanged.getKey())
                        .setKeysOnly(true)
                        .setSerializable(local);
        return sender.read(KVGrpc.getRangeMethod(), request.build())
                .thenCompose(found -> {
                    if (local && found.getHeader().getRevision() < revision) {
                        return confirm(unchanged, read, revision, false, sender);
                    }
                    return found.getKvsCount() > 0
                                    && found.getKvs(0).getModRevision()
                                            == unchanged.getModRevision()
                            ? CompletableFuture.completedFuture(read)
                            : unmet();
                });
    }

    private void refresh() {
        try {
            ApiObject namespace = context.namespace(name);
            if (namespace.meta().uid().equals(uid)) {
                state = stateOf(namespace);
                return;
            }
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.NOT_FOUND);
        }
        end();
    }

    private State stateOf(ApiObject namespace) {
        var key = ByteString.copyFromUtf8(context.objectPrefix() + "/namespaces/" + name);
        return new State(
                Operations.modRevision(
                        key, Compare.CompareResult.EQUAL, namespace.resourceVersion()),
                namespace.meta().isTerminating());
    }
}

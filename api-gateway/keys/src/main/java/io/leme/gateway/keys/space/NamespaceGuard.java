package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/// Runs stored operations only while their namespace exists, by a comparison with the version of
/// its object in the same transaction.
///
/// Threads: any.
final class NamespaceGuard {
    /// Further calls wait, so that one namespace can't fill the queues of the store.
    private static final int MAX_CALLS = 512;

    /// Fewer for ranges that may have many keys, which the store reads in the order of their
    /// arrival.
    private static final int MAX_LISTS = 2;

    private final SpaceContext context;
    private final String name;
    private final String uid;
    private final Semaphore calls = new Semaphore(MAX_CALLS, true);
    private final Semaphore lists = new Semaphore(MAX_LISTS, true);
    private final SmallRanges small = new SmallRanges();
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
        while (true) {
            Optional<Done> done = attempt(operation, TxnRequest.getDefaultInstance(), author);
            if (done.isPresent()) {
                return done.get();
            }
        }
    }

    RangeResponse read(RangeRequest range) {
        return run(Operations.of(range), Author.NONE).response().getResponseRange();
    }

    /// The current revision of the store.
    long revision() {
        return read(RangeRequest.newBuilder()
                        .setKey(state.unchanged().getKey())
                        .setCountOnly(true)
                        .build())
                .getHeader()
                .getRevision();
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

    /// @param fence further conditions, and what to do with the operation if they hold
    /// @return empty if nothing has run, because the namespace has changed or a condition has
    ///   failed
    Optional<Done> attempt(RequestOp operation, TxnRequest fence, Author author) {
        requireExisting();
        State known = state;
        if (known.terminating() && Operations.any(operation, RequestOp::hasRequestPut)) {
            refresh();
            requireExisting();
            throw ApiErrors.forbidden(
                    KeyRight.RESOURCE.groupResource(),
                    "",
                    "unable to create new content in namespace %s because it is being terminated"
                            .formatted(name));
        }
        TxnRequest guard = fence.toBuilder().addCompare(known.unchanged()).build();
        Semaphore turns =
                !Operations.isWrite(operation)
                                && Operations.any(
                                        operation,
                                        each -> isList(each) && !small.has(each.getRequestRange()))
                        ? lists
                        : calls;
        try {
            turns.acquire();
        } catch (InterruptedException _) {
            throw KeyErrors.interrupted();
        }
        Optional<Done> done;
        try {
            done = send(guard, operation, author);
        } finally {
            turns.release();
        }
        if (done.isEmpty()) {
            refresh();
        }
        return done;
    }

    private Optional<Done> send(TxnRequest guard, RequestOp operation, Author author) {
        KeyCalls store = context.store();
        if (isList(operation)) {
            // The store limits what a transaction may read.
            RangeResponse read = store.range(operation.getRequestRange());
            small.note(operation.getRequestRange(), read);
            var response = ResponseOp.newBuilder().setResponseRange(read).build();
            return holds(guard, author)
                    ? Optional.of(new Done(response, read.getHeader().getRevision()))
                    : Optional.empty();
        }
        if (operation.hasRequestTxn() && !Operations.isWrite(operation)) {
            // A nested transaction would pass the log, so the guard follows the read instead.
            Done read = unguarded(operation, author);
            return holds(guard, author) ? Optional.of(read) : Optional.empty();
        }
        try {
            TxnResponse response =
                    store.txn(guard.toBuilder().addSuccess(operation).build(), operation, author);
            return response.getSucceeded()
                    ? Optional.of(
                            new Done(
                                    response.getResponsesList().getLast(),
                                    response.getHeader().getRevision()))
                    : Optional.empty();
        } catch (StoreException failure) {
            if (!failure.is(ErrorReason.TOO_MANY_OPERATIONS) || !operation.hasRequestTxn()) {
                throw failure;
            }
        }
        // A nested transaction may have fewer operations than etcd's clients rely on, so the
        // largest ones follow their guard. If the namespace ends in between, they count as made
        // before that.
        return holds(guard, author) ? Optional.of(unguarded(operation, author)) : Optional.empty();
    }

    private static boolean isList(RequestOp operation) {
        RangeRequest range = operation.getRequestRange();
        return !range.getRangeEnd().isEmpty() && range.getLimit() != 1;
    }

    private boolean holds(TxnRequest guard, Author author) {
        return context.store().txn(guard, Operations.of(guard), author).getSucceeded();
    }

    private Done unguarded(RequestOp operation, Author author) {
        TxnResponse response = context.store().txn(operation.getRequestTxn(), operation, author);
        return new Done(
                ResponseOp.newBuilder().setResponseTxn(response).build(),
                response.getHeader().getRevision());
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

package io.leme.store.conformance.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.leme.store.conformance.differential.step.Step;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.WatchCreateRequest;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Makes a namespace of a gateway comparable with an etcd. Revisions are translated both ways, and
/// the methods name what else differs by design.
final class NamespaceTranslation implements Translation {
    /// Lease IDs from this one on don't keep their order in comparisons.
    private static final long UNORDERED = 1L << 62;

    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);
    private static final ByteString AFTER_ALL_KEYS = ByteString.fromHex("ffffffff");

    private final RevisionMap revisions;
    private final Set<Long> unorderedLeases = new HashSet<>();

    /// @param namespace that has never had keys
    NamespaceTranslation(WireClient namespace) {
        var any = RangeRequest.newBuilder().setKey(NO_END).build();
        revisions =
                new RevisionMap(
                        Answers.revision(namespace.settle(KVGrpc.getRangeMethod(), any).orFail()));
    }

    /// A namespace can't be compacted. And nobody knows what a revision of the future will be
    /// paired with, so a watcher that starts after the next one never starts.
    @Override
    public Step playable(Step drawn) {
        return switch (drawn) {
            case Step.Unary<?, ?>(_, CompactionRequest _) -> new Step.Settle();
            case Step.Unary<?, ?> unary -> changed(unary, this::withDefinedLeaseOrder);
            case Step.Watch(int stream, WatchCreateRequest request)
                    when request.getStartRevision() > revisions.newest() + 1 ->
                    new Step.Watch(
                            stream,
                            request.toBuilder().setStartRevision(RevisionMap.NEVER).build());
            default -> drawn;
        };
    }

    private Message withDefinedLeaseOrder(Message part) {
        if (part instanceof Compare compare
                && compare.getTarget() == Compare.CompareTarget.LEASE
                && (compare.getResult() == Compare.CompareResult.LESS
                        || compare.getResult() == Compare.CompareResult.GREATER)
                && (compare.getLease() >= UNORDERED || !unorderedLeases.isEmpty())) {
            return compare.toBuilder().setResult(Compare.CompareResult.NOT_EQUAL).build();
        }
        return part;
    }

    /// A put in a range that the same transaction deletes is a duplicate key. etcd overlooks that
    /// if the range has no end, so it gets an end that includes the same keys.
    @Override
    public <Q extends Message, A extends Message> Step.Unary<Q, A> forEtcd(Step.Unary<Q, A> step) {
        if (step.request() instanceof DeleteRangeRequest) {
            return step;
        }
        return changed(
                step,
                part ->
                        part instanceof DeleteRangeRequest delete
                                        && delete.getRangeEnd().equals(NO_END)
                                ? delete.toBuilder().setRangeEnd(AFTER_ALL_KEYS).build()
                                : part);
    }

    @Override
    public <Q extends Message> Q request(Q request) {
        return changed(request, this::withStoredRevisions);
    }

    private Message withStoredRevisions(Message part) {
        return switch (part) {
            case RangeRequest range ->
                    range.toBuilder()
                            .setRevision(revisions.upTo(range.getRevision()))
                            .setMinModRevision(revisions.from(range.getMinModRevision()))
                            .setMaxModRevision(revisions.upTo(range.getMaxModRevision()))
                            .setMinCreateRevision(revisions.from(range.getMinCreateRevision()))
                            .setMaxCreateRevision(revisions.upTo(range.getMaxCreateRevision()))
                            .build();
            case Compare compare when compare.hasModRevision() ->
                    compare.toBuilder()
                            .setModRevision(revisions.exact(compare.getModRevision()))
                            .build();
            case Compare compare when compare.hasCreateRevision() ->
                    compare.toBuilder()
                            .setCreateRevision(revisions.exact(compare.getCreateRevision()))
                            .build();
            case WatchCreateRequest watch ->
                    watch.toBuilder()
                            .setStartRevision(revisions.from(watch.getStartRevision()))
                            .build();
            default -> part;
        };
    }

    @Override
    public <A extends Message> void learn(
            Message request, CallOutcome<A> etcd, CallOutcome<A> leme) {
        if (!etcd.isAnswered() || !leme.isAnswered()) {
            return;
        }
        if (Answers.revision(etcd.orFail()) > revisions.newest()) {
            revisions.add(Answers.revision(leme.orFail()));
        }
        if (request instanceof LeaseGrantRequest grant && grant.getID() >= UNORDERED) {
            unorderedLeases.add(grant.getID());
        } else if (request instanceof LeaseRevokeRequest revoke) {
            unorderedLeases.remove(revoke.getID());
        }
    }

    @Override
    public <A extends Message> A response(A response) {
        return changed(response, this::withEtcdRevisions);
    }

    private Message withEtcdRevisions(Message part) {
        return switch (part) {
            case ResponseHeader header ->
                    header.toBuilder()
                            .setRevision(revisions.ofHeader(header.getRevision()))
                            .build();
            case KeyValue key ->
                    key.toBuilder()
                            .setCreateRevision(revisions.ofKey(key.getCreateRevision()))
                            .setModRevision(revisions.ofKey(key.getModRevision()))
                            .build();
            default -> part;
        };
    }

    private static <Q extends Message, A extends Message> Step.Unary<Q, A> changed(
            Step.Unary<Q, A> step, UnaryOperator<Message> change) {
        return new Step.Unary<>(step.method(), changed(step.request(), change));
    }

    /// Applies a change, which keeps their types, to a message and to all messages in it.
    @SuppressWarnings("unchecked")
    private static <M extends Message> M changed(M message, UnaryOperator<Message> change) {
        Message.Builder result = message.toBuilder();
        for (FieldDescriptor field : message.getAllFields().keySet()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                continue;
            }
            if (field.isRepeated()) {
                for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
                    var part = (Message) message.getRepeatedField(field, i);
                    result.setRepeatedField(field, i, changed(part, change));
                }
            } else {
                result.setField(field, changed((Message) message.getField(field), change));
            }
        }
        return (M) change.apply(result.build());
    }
}

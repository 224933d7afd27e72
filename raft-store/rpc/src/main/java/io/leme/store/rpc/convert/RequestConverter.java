package io.leme.store.rpc.convert;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.RolePermission;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnCompare;
import io.leme.store.command.TxnCompare.Operand;
import io.leme.store.command.TxnCompare.Relation;
import io.leme.store.command.TxnOperation;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Converts requests from protobuf to commands. The requests have passed [RequestChecks].
public final class RequestConverter {
    private RequestConverter() {}

    public static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }

    public static KeyInterval keyRange(ByteString key, ByteString end) {
        return new KeyInterval(bytes(key), bytes(end));
    }

    public static Range range(RangeRequest request) {
        return new Range(
                keyRange(request.getKey(), request.getRangeEnd()),
                request.getLimit(),
                request.getRevision(),
                order(request),
                target(request),
                request.getKeysOnly(),
                request.getCountOnly(),
                bounds(request));
    }

    private static Range.SortOrder order(RangeRequest request) {
        return switch (request.getSortOrder()) {
            case NONE -> Range.SortOrder.NONE;
            case ASCEND -> Range.SortOrder.ASCEND;
            case DESCEND -> Range.SortOrder.DESCEND;
            case UNRECOGNIZED -> throw invalid();
        };
    }

    private static Range.SortTarget target(RangeRequest request) {
        return switch (request.getSortTarget()) {
            case KEY -> Range.SortTarget.KEY;
            case VERSION -> Range.SortTarget.VERSION;
            case CREATE -> Range.SortTarget.CREATE;
            case MOD -> Range.SortTarget.MOD;
            case VALUE -> Range.SortTarget.VALUE;
            case UNRECOGNIZED -> throw invalid();
        };
    }

    private static IllegalStateException invalid() {
        return new IllegalStateException("an invalid request has passed the checks");
    }

    private static RevisionBounds bounds(RangeRequest request) {
        if (request.getMinModRevision() == 0
                && request.getMaxModRevision() == 0
                && request.getMinCreateRevision() == 0
                && request.getMaxCreateRevision() == 0) {
            return RevisionBounds.NONE;
        }
        return new RevisionBounds(
                request.getMinModRevision(),
                request.getMaxModRevision(),
                request.getMinCreateRevision(),
                request.getMaxCreateRevision());
    }

    public static Put put(PutRequest request) {
        return new Put(
                bytes(request.getKey()),
                SharedArray.of(request.getValue()),
                request.getLease(),
                request.getPrevKv(),
                request.getIgnoreValue(),
                request.getIgnoreLease());
    }

    public static DeleteRange delete(DeleteRangeRequest request) {
        return new DeleteRange(
                keyRange(request.getKey(), request.getRangeEnd()), request.getPrevKv());
    }

    public static Transaction txn(TxnRequest request) {
        var compares = new TxnCompare[request.getCompareCount()];
        for (int i = 0; i < compares.length; i++) {
            compares[i] = compare(request.getCompare(i));
        }
        return new Transaction(
                List.of(compares),
                operations(request.getSuccessList()),
                operations(request.getFailureList()));
    }

    /// True if the transaction has operations, and all of them are serializable ranges. etcd counts
    /// a transaction without operations as serializable, too, and may then evaluate its comparisons
    /// on old state; here it is linearizable.
    public static boolean isSerializable(TxnRequest request) {
        return request.getSuccessCount() + request.getFailureCount() > 0
                && areSerializable(request.getSuccessList())
                && areSerializable(request.getFailureList());
    }

    private static boolean areSerializable(List<RequestOp> operations) {
        for (RequestOp operation : operations) {
            if (!operation.getRequestRange().getSerializable()) {
                return false;
            }
        }
        return true;
    }

    private static List<TxnOperation> operations(List<RequestOp> operations) {
        var converted = new TxnOperation[operations.size()];
        for (int i = 0; i < converted.length; i++) {
            converted[i] = operation(operations.get(i));
        }
        return List.of(converted);
    }

    private static TxnOperation operation(RequestOp operation) {
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> range(operation.getRequestRange());
            case REQUEST_PUT -> put(operation.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(operation.getRequestDeleteRange());
            case REQUEST_TXN -> txn(operation.getRequestTxn());
            case REQUEST_NOT_SET -> throw invalid();
        };
    }

    private static TxnCompare compare(io.leme.wire.rpc.Compare compare) {
        Relation relation =
                switch (compare.getResult()) {
                    case EQUAL -> Relation.EQUAL;
                    case GREATER -> Relation.GREATER;
                    case LESS -> Relation.LESS;
                    case NOT_EQUAL -> Relation.NOT_EQUAL;
                    case UNRECOGNIZED -> Relation.ALWAYS;
                };
        KeyInterval range = keyRange(compare.getKey(), compare.getRangeEnd());
        return new TxnCompare(range, relation, operand(compare));
    }

    /// As in etcd, a value of another type than the target's counts as 0 or empty.
    private static Operand operand(io.leme.wire.rpc.Compare compare) {
        return switch (compare.getTarget()) {
            case VERSION -> new Operand.Version(compare.getVersion());
            case CREATE -> new Operand.CreateRevision(compare.getCreateRevision());
            case MOD -> new Operand.ModRevision(compare.getModRevision());
            case VALUE -> new Operand.Value(bytes(compare.getValue()));
            case LEASE -> new Operand.Lease(compare.getLease());
            case UNRECOGNIZED -> new Operand.Unknown();
        };
    }

    /// Gets the array behind a byte string, which protobuf shows only to an output.
    private static final class SharedArray extends ByteOutput {
        private Bytes last = Bytes.EMPTY;

        private SharedArray() {}

        /// Copies only a string that is not in one array.
        static Bytes of(ByteString bytes) {
            var output = new SharedArray();
            try {
                UnsafeByteOperations.unsafeWriteTo(bytes, output);
            } catch (IOException impossible) {
                throw new UncheckedIOException("this output does not fail", impossible);
            }
            return output.last.length() == bytes.size() ? output.last : bytes(bytes);
        }

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            last = length == 0 ? Bytes.EMPTY : Bytes.slice(value, offset, length);
        }

        @Override
        public void writeLazy(ByteBuffer value) {}

        @Override
        public void write(byte value) {}

        @Override
        public void write(byte[] value, int offset, int length) {}

        @Override
        public void write(ByteBuffer value) {}
    }

    public static RolePermission permission(io.leme.wire.auth.Permission permission) {
        RolePermission.Kind kind =
                switch (permission.getPermType()) {
                    case READ -> RolePermission.Kind.READ;
                    case WRITE -> RolePermission.Kind.WRITE;
                    case READWRITE -> RolePermission.Kind.READ_WRITE;
                    case UNRECOGNIZED ->
                            throw new StoreErrorException(StoreError.INVALID_AUTH_MANAGEMENT);
                };
        return new RolePermission(kind, keyRange(permission.getKey(), permission.getRangeEnd()));
    }
}

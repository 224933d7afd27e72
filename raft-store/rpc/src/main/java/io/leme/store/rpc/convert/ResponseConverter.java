package io.leme.store.rpc.convert;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.store.base.Bytes;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.wire.auth.Permission;
import io.leme.wire.rpc.CompactionResponse;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.ResponseOp;
import io.leme.wire.rpc.TxnResponse;

/// Converts the results of the KV service to protobuf.
public final class ResponseConverter {
    private final ResponseHeaderFactory headers;

    public ResponseConverter(ResponseHeaderFactory headers) {
        this.headers = headers;
    }

    /// Shares the array, to which neither side writes.
    public static ByteString byteString(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.unsafeBuffer());
    }

    public static io.leme.wire.kv.KeyValue keyValue(VersionedKeyValue kv) {
        return io.leme.wire.kv.KeyValue.newBuilder()
                .setKey(byteString(kv.key()))
                .setValue(byteString(kv.value()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setLease(kv.lease())
                .build();
    }

    public PutResponse put(Result result) {
        var put = (Result.PutDone) result;
        return put(put, headers.at(put.revision()));
    }

    public DeleteRangeResponse delete(Result result) {
        var deleted = (Result.Deleted) result;
        return delete(deleted, headers.at(deleted.revision()));
    }

    public TxnResponse txn(Result result) {
        var done = (Result.TxnDone) result;
        return txn(done, headers.at(done.revision()));
    }

    public CompactionResponse compact(Result result) {
        long revision = ((Result.Compacted) result).revision();
        return CompactionResponse.newBuilder().setHeader(headers.at(revision)).build();
    }

    public static Permission permission(io.leme.store.command.RolePermission permission) {
        Permission.Type type =
                switch (permission.kind()) {
                    case READ -> Permission.Type.READ;
                    case WRITE -> Permission.Type.WRITE;
                    case READ_WRITE -> Permission.Type.READWRITE;
                };
        return Permission.newBuilder()
                .setPermType(type)
                .setKey(byteString(permission.range().from()))
                .setRangeEnd(byteString(permission.range().end()))
                .build();
    }

    private static RangeResponse range(Result.Ranged ranged, ResponseHeader header) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder()
                        .setHeader(header)
                        .setMore(ranged.more())
                        .setCount(ranged.count());
        ranged.kvs().forEach(kv -> response.addKvs(keyValue(kv)));
        return response.build();
    }

    private static PutResponse put(Result.PutDone put, ResponseHeader header) {
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(header);
        put.previous().ifPresent(kv -> response.setPrevKv(keyValue(kv)));
        return response.build();
    }

    private static DeleteRangeResponse delete(Result.Deleted deleted, ResponseHeader header) {
        DeleteRangeResponse.Builder response =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(deleted.count());
        deleted.previous().forEach(kv -> response.addPrevKvs(keyValue(kv)));
        return response.build();
    }

    private static TxnResponse txn(Result.TxnDone done, ResponseHeader header) {
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(done.succeeded());
        done.responses().forEach(result -> response.addResponses(operation(result)));
        return response.build();
    }

    /// Inside a transaction, headers carry the revision alone, and that of a nested transaction is
    /// empty.
    private static ResponseOp operation(Result result) {
        ResponseOp.Builder response = ResponseOp.newBuilder();
        switch (result) {
            case Result.Ranged ranged ->
                    response.setResponseRange(range(ranged, revisionHeader(ranged.revision())));
            case Result.PutDone put ->
                    response.setResponsePut(put(put, revisionHeader(put.revision())));
            case Result.Deleted deleted ->
                    response.setResponseDeleteRange(
                            delete(deleted, revisionHeader(deleted.revision())));
            case Result.TxnDone done ->
                    response.setResponseTxn(txn(done, ResponseHeader.getDefaultInstance()));
            default -> throw new IllegalStateException("not a result of an operation: " + result);
        }
        return response.build();
    }

    private static ResponseHeader revisionHeader(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }
}

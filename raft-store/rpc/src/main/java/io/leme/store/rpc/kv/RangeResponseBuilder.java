package io.leme.store.rpc.kv;

import io.leme.store.base.Bytes;
import io.leme.store.command.Result;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.KeySink;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.rpc.convert.ResponseConverter;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import java.nio.ByteBuffer;

/// Collects the keys of a range for a client in this process, which gets the message itself. So a
/// large value stays in the array into which it was read.
final class RangeResponseBuilder implements KeySink {
    private final RangeResponse.Builder response = RangeResponse.newBuilder();

    @Override
    public void take(Bytes key, ByteBuffer value, long create, long mod, long version, long lease) {
        add(new VersionedKeyValue(key, Bytes.from(value), create, mod, version, lease));
    }

    @Override
    public void take(Bytes key, StoredVersion version) {
        add(version.toKeyValue(key));
    }

    private void add(VersionedKeyValue kv) {
        response.addKvs(ResponseConverter.keyValue(kv));
    }

    RangeResponse build(ResponseHeader header, Result.Ranged rest) {
        return response.setHeader(header).setMore(rest.more()).setCount(rest.count()).build();
    }
}

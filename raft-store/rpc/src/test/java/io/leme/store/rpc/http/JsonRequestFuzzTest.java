package io.leme.store.rpc.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The body of a request to the JSON gateway. What it is parsed as can be sent to the services, and
/// a WebSocket finds the same requests in it.
class JsonRequestFuzzTest implements FuzzTarget {
    private final GatewayCall<TxnRequest, ?> call =
            new GatewayCall<>(null, KVGrpc.getTxnMethod(), Optional.empty());

    @Override
    public List<byte[]> seeds() {
        return FuzzInputs.texts(
                """
                {"compare":[{"key":"YQ==","target":"MOD","mod_revision":"3","result":1}],\
                "success":[{"requestPut":{"key":"YQ==","lease":-1,"prev_kv":true}},\
                {"request_txn":{"failure":[{"request_range":{"limit":1e2}}]}}]}\
                """,
                "{\"other\":[\"\\\"}\",1.5,null]}\n{}");
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        List<TxnRequest> requests;
        try {
            requests = call.parse(ByteString.copyFrom(input));
        } catch (IOException refused) {
            return false;
        }
        var splitter = new JsonObjectSplitter(input.length);
        splitter.append(Unpooled.wrappedBuffer(input));
        for (TxnRequest request : requests) {
            assertThat(TxnRequest.parseFrom(request.toByteString())).isEqualTo(request);
            // A body may also be in UTF-16, or have a byte order mark.
            if (input.length > 1 && input[0] == '{' && input[1] != 0) {
                assertThat(call.parse(splitter.next().orElseThrow())).isEqualTo(List.of(request));
            }
        }
        return true;
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (1 << 20) + 6000L * inputBytes;
    }
}

package io.leme.store.conformance.fault;

import static io.leme.store.StoreCalls.putRequest;

import com.google.protobuf.ByteString;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.WireClient;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.time.Duration;

/// Single puts and gets of text.
final class Puts {
    private Puts() {}

    static CallOutcome<PutResponse> put(
            Member member, String key, String value, Duration deadline) {
        return member.client().call(KVGrpc.getPutMethod(), putRequest(key, value), deadline);
    }

    /// Puts, and again if the leader changes meanwhile.
    static void put(Member member, String key, String value) {
        WireClient.settled(() -> put(member, key, value, Duration.ofMinutes(1))).orFail();
    }

    static RangeResponse get(Member member, String key) {
        var request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return member.client().settle(KVGrpc.getRangeMethod(), request).orFail();
    }
}

package io.leme.client.fake;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.util.function.Predicate;

/// Handles the client's probes, apart from the [Faults] of requests. By default none is answered,
/// so that the client prefers no member, however slow the machine is.
public final class FakeProbes {
    private volatile Predicate<String> answeredKeys = key -> false;

    /// Answers the probes of these keys, as etcd does to a caller without a token.
    public void answer(Predicate<String> keys) {
        answeredKeys = keys;
    }

    /// @return false if the request is not a probe
    boolean handle(RangeRequest request, StreamObserver<RangeResponse> client) {
        if (request.getLimit() != 1 || !request.getRangeEnd().isEmpty()) {
            return false;
        }
        if (answeredKeys.test(request.getKey().toStringUtf8())) {
            client.onError(
                    Status.INVALID_ARGUMENT
                            .withDescription("etcdserver: user name is empty")
                            .asRuntimeException());
        }
        return true;
    }
}

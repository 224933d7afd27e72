package io.leme.client.fake;

import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;

/// Auth service that accepts every password.
final class FakeAuth extends AuthGrpc.AuthImplBase {
    private final Faults faults;

    FakeAuth(Faults faults) {
        this.faults = faults;
    }

    @Override
    public void authenticate(
            AuthenticateRequest request, StreamObserver<AuthenticateResponse> client) {
        if (faults.accept(client)) {
            faults.answer(client, AuthenticateResponse.newBuilder().setToken("token").build());
        }
    }
}

package io.leme.client.fake;

import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;
import java.util.List;

/// Auth service that accepts every password, and records it.
final class FakeAuth extends AuthGrpc.AuthImplBase {
    private final Faults faults;
    private final List<String> passwords;

    FakeAuth(Faults faults, List<String> passwords) {
        this.faults = faults;
        this.passwords = passwords;
    }

    @Override
    public void authenticate(
            AuthenticateRequest request, StreamObserver<AuthenticateResponse> client) {
        if (faults.accept(client)) {
            passwords.add(request.getPassword());
            faults.answer(client, AuthenticateResponse.newBuilder().setToken("token").build());
        }
    }
}

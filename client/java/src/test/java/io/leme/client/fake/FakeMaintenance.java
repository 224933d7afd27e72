package io.leme.client.fake;

import io.grpc.stub.StreamObserver;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.DefragmentResponse;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;

/// Maintenance service of a healthy leader.
final class FakeMaintenance extends MaintenanceGrpc.MaintenanceImplBase {
    private final FakeStore store;
    private final Faults faults;

    FakeMaintenance(FakeStore store, Faults faults) {
        this.store = store;
        this.faults = faults;
    }

    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> client) {
        if (faults.accept(client)) {
            faults.answer(client, DefragmentResponse.getDefaultInstance());
        }
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> client) {
        if (faults.accept(client)) {
            faults.answer(
                    client,
                    StatusResponse.newBuilder()
                            .setHeader(store.header())
                            .setVersion("3.6.0")
                            .setLeader(store.header().getMemberId())
                            .build());
        }
    }
}

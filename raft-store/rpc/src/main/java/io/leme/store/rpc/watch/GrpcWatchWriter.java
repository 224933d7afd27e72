package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.watch.WatchMessage;

/// Sends watch messages one by one through gRPC, for in-process calls.
final class GrpcWatchWriter implements WatchWriter {
    private final ServerCall<?, WatchMessage> call;
    private boolean headersSent;

    GrpcWatchWriter(ServerCall<?, WatchMessage> call) {
        this.call = call;
    }

    /// gRPC notifies the call's listener itself when the client is ready and when the call ends.
    @Override
    public void start(Runnable ready, Runnable broken) {
        call.setOnReadyThreshold(READY_BYTES);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void send(WatchMessage message) {
        if (!headersSent) {
            headersSent = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(message);
    }

    @Override
    public void flush() {}

    @Override
    public void end(Status status) {
        call.close(status, new Metadata());
    }
}

package io.leme.store.rpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.consensus.Health.Verdict;
import io.leme.wire.rpc.MaintenanceGrpc;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.junit.jupiter.api.Test;

class StepAsideInterceptorTest {
    private final StepAsideInterceptor interceptor = new StepAsideInterceptor(() -> Verdict.ALONE);

    @Test
    void theConnectionOfABackupStaysOpenAndThatOfAMonitorDoesNot() {
        var backup = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var monitor = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

        call(MaintenanceGrpc.getSnapshotMethod(), backup);
        call(MaintenanceGrpc.getStatusMethod(), monitor);

        assertThat(interceptor.keepsOpen(backup)).isTrue();
        assertThat(interceptor.keepsOpen(monitor)).isFalse();
    }

    private <ReqT, RespT> void call(MethodDescriptor<ReqT, RespT> method, SocketAddress client) {
        var call =
                new ServerCall<ReqT, RespT>() {
                    @Override
                    public Attributes getAttributes() {
                        return Attributes.newBuilder()
                                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, client)
                                .build();
                    }

                    @Override
                    public MethodDescriptor<ReqT, RespT> getMethodDescriptor() {
                        return method;
                    }

                    @Override
                    public boolean isCancelled() {
                        return false;
                    }

                    @Override
                    public void request(int messages) {}

                    @Override
                    public void sendHeaders(Metadata headers) {}

                    @Override
                    public void sendMessage(RespT message) {}

                    @Override
                    public void close(Status status, Metadata trailers) {}
                };
        var _ =
                interceptor.interceptCall(
                        call, new Metadata(), (_, _) -> new ServerCall.Listener<>() {});
    }
}

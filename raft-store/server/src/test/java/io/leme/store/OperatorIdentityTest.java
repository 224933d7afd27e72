package io.leme.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.stub.ClientCalls;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.TxnRequest;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the operator and the readers of a store with a sole writer may call.
@Tag("server")
class OperatorIdentityTest {
    private static final String REFUSAL =
            "PERMISSION_DENIED: etcdserver: permission denied: only the certificate"
                    + " of gateway may write; that of operator may maintain the cluster";

    @TempDir static Path directory;
    @AutoClose private static RunningStore store;
    private static ManagedChannel operator;
    private static ManagedChannel reader;

    @BeforeAll
    static void start() throws Exception {
        var certificates = new TestCertificates(directory);
        store =
                RunningStore.startWithTls(
                        directory,
                        certificates,
                        "--writer-identity=gateway",
                        "--operator-identity=operator");
        operator = store.connectWithTls(certificates, certificates.issue("operator"));
        reader = store.connectWithTls(certificates, certificates.issue("reader"));
    }

    @Test
    void theOperatorMayMaintainTheClusterAndWriteNothing() throws Exception {
        List<String> ofReader = refusedMethods(reader);
        List<String> ofOperator = refusedMethods(operator);

        assertThat(ofOperator)
                .contains("Put", "DeleteRange", "Compact", "LeaseGrant", "UserAdd")
                .doesNotContain("Range", "Alarm");
        assertThat(ofReader)
                .filteredOn(method -> !ofOperator.contains(method))
                .containsExactlyInAnyOrder(
                        "Snapshot",
                        "Defragment",
                        "MoveLeader",
                        "MemberAdd",
                        "MemberRemove",
                        "MemberUpdate",
                        "MemberPromote");
        var txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(ByteString.copyFromUtf8("a"));
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(operator).txn(txn.build()))
                .hasMessage(REFUSAL);
    }

    @Test
    void theOperatorDisarmsAlarmsAndRaisesNone() {
        alarm(operator, AlarmAction.DEACTIVATE);
        assertThatThrownBy(() -> alarm(operator, AlarmAction.ACTIVATE)).hasMessage(REFUSAL);
        assertThatThrownBy(() -> alarm(reader, AlarmAction.DEACTIVATE)).hasMessage(REFUSAL);
    }

    @Test
    void aReaderGetsTheDescriptorsOfAServiceByReflection() throws Exception {
        var call = ServerReflectionGrpc.newBlockingV2Stub(reader).serverReflectionInfo();
        call.write(
                ServerReflectionRequest.newBuilder()
                        .setFileContainingSymbol("etcdserverpb.KV")
                        .build());

        assertThat(call.read().getFileDescriptorResponse().getFileDescriptorProtoList())
                .contains(TxnRequest.getDescriptor().getFile().toProto().toByteString());
    }

    private static void alarm(ManagedChannel caller, AlarmAction action) {
        var request = AlarmRequest.newBuilder().setAction(action).setAlarm(AlarmType.NOSPACE);
        var _ = MaintenanceGrpc.newBlockingStub(caller).alarm(request.build());
    }

    private static List<String> refusedMethods(ManagedChannel caller) {
        return Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> isRefused(caller, method))
                .map(MethodDescriptor::getBareMethodName)
                .toList();
    }

    private static <ReqT> boolean isRefused(
            ManagedChannel caller, MethodDescriptor<ReqT, ?> method) {
        ReqT empty = method.parseRequest(InputStream.nullInputStream());
        try {
            ClientCalls.blockingServerStreamingCall(caller, method, CallOptions.DEFAULT, empty)
                    .forEachRemaining(_ -> {});
            return false;
        } catch (StatusRuntimeException failure) {
            return REFUSAL.equals(failure.getMessage());
        }
    }
}

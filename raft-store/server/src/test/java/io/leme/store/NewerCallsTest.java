package io.leme.store;

import static io.leme.store.StoreCalls.addUser;
import static io.leme.store.StoreCalls.enableAuth;
import static io.leme.store.StoreCalls.grantRole;
import static io.leme.store.StoreCalls.logIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmRequest.AlarmAction;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.AuthEnableRequest;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthStatusRequest;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.DowngradeRequest;
import io.leme.wire.rpc.DowngradeRequest.DowngradeAction;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseKeepAliveRequest;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Calls that are compared with no etcd: the one that runs beside is older than they are, or hashes
/// how it stores. The expectations are those of etcd 3.7.
@Tag("server")
class NewerCallsTest {
    @TempDir Path directory;

    @AutoClose private RunningStore store;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws Exception {
        store = RunningStore.start(directory, "http");
        channel = store.connect();
    }

    @Test
    void everyCallerLearnsWhetherAuthenticationIsOn() {
        var auth = AuthGrpc.newBlockingStub(channel);
        AuthStatusResponse first = status(auth);
        assertThat(first.getEnabled()).isFalse();
        assertThat(first.getAuthRevision()).isEqualTo(1);
        assertThat(first.getHeader().getRevision()).isEqualTo(1);

        addUser(channel, "root");
        addUser(channel, "guest");
        grantRole(channel, "root", "root");
        assertThat(status(auth).getAuthRevision()).isEqualTo(4);

        var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
        AuthStatusResponse enabled = status(as("root", auth));
        assertThat(enabled.getEnabled()).isTrue();
        assertThat(enabled.getAuthRevision()).isEqualTo(4);
        assertThat(status(as("guest", auth))).isEqualTo(enabled);
        assertThat(status(auth)).isEqualTo(enabled);
    }

    @Test
    void alarmsAreForUsersToSeeAndForRootToChange() {
        addUser(channel, "guest");
        enableAuth(channel);
        var nobody = MaintenanceGrpc.newBlockingStub(channel);
        var guest = as("guest", nobody);
        var root = as("root", nobody);

        for (var action : List.of(AlarmAction.GET, AlarmAction.ACTIVATE, AlarmAction.DEACTIVATE)) {
            assertThat(refusal(() -> alarms(nobody, action)))
                    .isEqualTo("INVALID_ARGUMENT etcdserver: user name is empty");
        }
        assertThat(refusal(() -> alarms(guest, AlarmAction.ACTIVATE)))
                .isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
        assertThat(alarms(root, AlarmAction.ACTIVATE)).isEqualTo(1);
        assertThat(refusal(() -> alarms(guest, AlarmAction.DEACTIVATE)))
                .isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
        assertThat(alarms(guest, AlarmAction.GET)).isEqualTo(1);
        assertThat(alarms(root, AlarmAction.DEACTIVATE)).isEqualTo(1);
        assertThat(alarms(guest, AlarmAction.GET)).isZero();
    }

    @Test
    void leasesAreForUsersAndRenewedByWhoMayWriteTheirKeys() {
        addUser(channel, "guest");
        var nobody = LeaseGrpc.newBlockingStub(channel);
        var grant = LeaseGrantRequest.newBuilder().setTTL(600);
        long empty = nobody.leaseGrant(grant.build()).getID();
        long used = nobody.leaseGrant(grant.build()).getID();
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setLease(used);
        var _ = KVGrpc.newBlockingStub(channel).put(put.build());
        enableAuth(channel);

        var revoke = LeaseRevokeRequest.newBuilder().setID(empty).build();
        var look = LeaseTimeToLiveRequest.newBuilder().setID(empty).build();
        List<Runnable> calls =
                List.of(
                        () -> nobody.leaseGrant(grant.build()),
                        () -> nobody.leaseRevoke(revoke),
                        () -> nobody.leaseTimeToLive(look),
                        () -> nobody.leaseLeases(LeaseLeasesRequest.getDefaultInstance()),
                        () -> renew(nobody, empty));
        assertThat(calls)
                .extracting(NewerCallsTest::refusal)
                .containsOnly("INVALID_ARGUMENT etcdserver: user name is empty");

        var guest = as("guest", nobody);
        assertThat(renew(guest, empty)).isEqualTo(600);
        assertThat(refusal(() -> renew(guest, used)))
                .isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
        assertThat(renew(as("root", nobody), used)).isEqualTo(600);
    }

    /// The TTL that one renewal is answered with.
    private static long renew(LeaseGrpc.LeaseBlockingStub caller, long lease) {
        return ClientCalls.blockingServerStreamingCall(
                        caller.getChannel(),
                        LeaseGrpc.getLeaseKeepAliveMethod(),
                        caller.getCallOptions(),
                        LeaseKeepAliveRequest.newBuilder().setID(lease).build())
                .next()
                .getTTL();
    }

    /// How many the answer tells of.
    private static int alarms(MaintenanceGrpc.MaintenanceBlockingStub caller, AlarmAction action) {
        var request = AlarmRequest.newBuilder().setAction(action).setAlarm(AlarmType.NOSPACE);
        return caller.alarm(request.build()).getAlarmsCount();
    }

    /// There is no older store, so that a downgrade is refused, and none is ever under way.
    @Test
    void noVersionCanBeGoneBackTo() {
        for (var action :
                new DowngradeAction[] {DowngradeAction.VALIDATE, DowngradeAction.ENABLE}) {
            for (String version : new String[] {"3.5", "3.5.0", "3.6.0", "4.0.0-rc.1+x"}) {
                assertThat(refusal(() -> downgrade(action.getNumber(), version)))
                        .as("%s %s", action, version)
                        .isEqualTo("INVALID_ARGUMENT etcdserver: invalid downgrade target version");
            }
            for (String version : new String[] {"", "3", "v3.5.0", "3.5.0.1", "3.5-rc", "x"}) {
                assertThat(refusal(() -> downgrade(action.getNumber(), version)))
                        .as("%s %s", action, version)
                        .isEqualTo(
                                "INVALID_ARGUMENT etcdserver: wrong downgrade target version"
                                        + " format");
            }
        }
        assertThat(downgrade(DowngradeAction.CANCEL_VALUE, "")).isEqualTo("3.7");
        assertThat(refusal(() -> downgrade(9, "3.5.0")))
                .isEqualTo("UNKNOWN etcdserver: unknown method");
    }

    @Test
    void aHashIsOverAllThatIsKept() {
        int empty = hash();
        assertThat(hash()).isEqualTo(empty);

        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a"));
        var _ = KVGrpc.newBlockingStub(channel).put(put.build());
        int withKey = hash();
        assertThat(withKey).isNotEqualTo(empty);

        int keys = hashOfKeys();
        var grant = LeaseGrantRequest.newBuilder().setTTL(600);
        var _ = LeaseGrpc.newBlockingStub(channel).leaseGrant(grant.build());
        assertThat(hash()).isNotEqualTo(withKey);
        assertThat(hashOfKeys()).isEqualTo(keys);
    }

    private int hash() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .hash(HashRequest.getDefaultInstance())
                .getHash();
    }

    private int hashOfKeys() {
        return MaintenanceGrpc.newBlockingStub(channel)
                .hashKV(HashKVRequest.getDefaultInstance())
                .getHash();
    }

    private String downgrade(int action, String version) {
        return MaintenanceGrpc.newBlockingStub(channel)
                .downgrade(
                        DowngradeRequest.newBuilder()
                                .setActionValue(action)
                                .setVersion(version)
                                .build())
                .getVersion();
    }

    private static AuthStatusResponse status(AuthGrpc.AuthBlockingStub auth) {
        return auth.authStatus(AuthStatusRequest.getDefaultInstance());
    }

    private <S extends AbstractStub<S>> S as(String name, S caller) {
        var metadata = new Metadata();
        metadata.put(
                Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), logIn(channel, name));
        return caller.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata));
    }

    private static String refusal(Runnable call) {
        var refused = catchThrowableOfType(StatusRuntimeException.class, call::run);
        assertThat(refused).isNotNull();
        Status status = refused.getStatus();
        return status.getCode() + " " + status.getDescription();
    }
}

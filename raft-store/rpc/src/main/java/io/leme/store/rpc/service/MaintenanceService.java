package io.leme.store.rpc.service;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import io.leme.store.command.MemberAlarm;
import io.leme.store.config.Release;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.service.cluster.Members;
import io.leme.store.service.maintenance.Alarms;
import io.leme.store.service.maintenance.MaintenanceOperations;
import io.leme.store.service.maintenance.MaintenanceOperations.LocalMemberStatus;
import io.leme.store.service.maintenance.SnapshotArchives;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmResponse;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.DefragmentResponse;
import io.leme.wire.rpc.DowngradeInfo;
import io.leme.wire.rpc.DowngradeRequest;
import io.leme.wire.rpc.DowngradeResponse;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.HashRequest;
import io.leme.wire.rpc.HashResponse;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MoveLeaderRequest;
import io.leme.wire.rpc.MoveLeaderResponse;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/// etcd's Maintenance service.
public final class MaintenanceService implements BindableService, MaintenanceGrpc.AsyncService {
    private static final Pattern VERSION =
            Pattern.compile("\\d+\\.\\d+(\\.\\d+(-[\\w.-]+)?(\\+[\\w.-]+)?)?");

    private final MaintenanceOperations maintenance;
    private final Alarms alarms;
    private final Members members;
    private final SnapshotArchives backups;
    private final CallerAuthenticator callers;
    private final ResponseHeaderFactory headers;

    public MaintenanceService(
            MaintenanceOperations maintenance,
            Alarms alarms,
            Members members,
            SnapshotArchives backups,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers) {
        this.maintenance = maintenance;
        this.alarms = alarms;
        this.members = members;
        this.backups = backups;
        this.callers = callers;
        this.headers = headers;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerInterceptors.intercept(
                MaintenanceGrpc.bindService(this), new SnapshotFormatHeader());
    }

    /// Raising or clearing the alarm NONE does nothing, and unknown alarms count as NONE.
    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
        try {
            if (request.getAction() != AlarmRequest.AlarmAction.GET) {
                CallerCredentials.caller(callers).requireRoot();
            }
        } catch (StoreErrorException refused) {
            observer.onError(Responder.error(refused));
            return;
        }
        Responder.send(alarms(request), this::alarms, observer);
    }

    private CompletableFuture<List<MemberAlarm>> alarms(AlarmRequest request) {
        AlarmType type = request.getAlarm();
        return switch (request.getAction()) {
            case GET ->
                    alarms.list()
                            .thenApply(all ->
                                    all.stream()
                                            .filter(alarm ->
                                                    type == AlarmType.NONE || type(alarm) == type)
                                            .toList());
            case ACTIVATE -> change(request, true);
            case DEACTIVATE -> change(request, false);
            case UNRECOGNIZED -> CompletableFuture.completedFuture(List.of());
        };
    }

    private CompletableFuture<List<MemberAlarm>> change(AlarmRequest request, boolean raise) {
        long member = request.getMemberID();
        return switch (request.getAlarm()) {
            case NOSPACE ->
                    alarms.change(new MemberAlarm(member, MemberAlarm.Kind.NO_SPACE), raise);
            case CORRUPT -> alarms.change(new MemberAlarm(member, MemberAlarm.Kind.CORRUPT), raise);
            case NONE, UNRECOGNIZED -> CompletableFuture.completedFuture(List.of());
        };
    }

    private AlarmResponse alarms(List<MemberAlarm> alarms) {
        AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(headers.current());
        alarms.forEach(alarm ->
                response.addAlarms(
                        AlarmMember.newBuilder()
                                .setMemberID(alarm.member())
                                .setAlarm(type(alarm))));
        return response.build();
    }

    private static AlarmType type(MemberAlarm alarm) {
        return AlarmType.valueOf(alarm.kind().etcdName());
    }

    @Override
    public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
        Responder.send(
                maintenance.hash(),
                hash ->
                        HashResponse.newBuilder()
                                .setHeader(headers.at(hash.revision()))
                                .setHash((int) hash.hash())
                                .build(),
                observer);
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
        Responder.send(
                maintenance.keyHash(request.getRevision()),
                hash ->
                        HashKVResponse.newBuilder()
                                .setHeader(headers.at(hash.currentRevision()))
                                .setHash(hash.hash())
                                .setCompactRevision(hash.compactRevision())
                                .setHashRevision(hash.revision())
                                .build(),
                observer);
    }

    /// As in etcd, the response has no header.
    @Override
    public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
        Responder.send(
                maintenance.defragment(),
                done -> DefragmentResponse.getDefaultInstance(),
                observer);
    }

    @Override
    public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
        BlockingCall.start(
                new SnapshotSender(backups, SnapshotFormatHeader.current(), observer), observer);
    }

    /// As in etcd, the response has no header.
    @Override
    public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
        Responder.send(
                maintenance.moveLeader(request.getTargetID(), members::isVoter),
                done -> MoveLeaderResponse.getDefaultInstance(),
                observer);
    }

    /// Refuses every target, because there is no older version. As in etcd, cancelling does nothing
    /// when no downgrade is under way.
    @Override
    public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
        switch (request.getAction()) {
            case VALIDATE, ENABLE -> refuse(wrongTarget(request.getVersion()), observer);
            case CANCEL ->
                    Responder.send(
                            DowngradeResponse.newBuilder()
                                    .setHeader(headers.current())
                                    .setVersion(Release.ETCD_API_VERSION)
                                    .build(),
                            observer);
            case UNRECOGNIZED -> refuse(StoreError.UNKNOWN_METHOD, observer);
        }
    }

    private static StoreError wrongTarget(String version) {
        return VERSION.matcher(version).matches()
                ? StoreError.DOWNGRADE_TARGET
                : StoreError.DOWNGRADE_FORMAT;
    }

    private static void refuse(StoreError refusal, StreamObserver<?> observer) {
        observer.onError(Responder.error(new StoreErrorException(refusal)));
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
        LocalMemberStatus status = maintenance.status();
        StatusResponse response =
                StatusResponse.newBuilder()
                        .setHeader(headers.current())
                        .setVersion(Release.ETCD_VERSION)
                        .setStorageVersion(Release.ETCD_MINOR_VERSION)
                        .setDbSize(status.databaseSize())
                        .setDbSizeInUse(status.databaseSizeInUse())
                        .setDbSizeQuota(status.quota())
                        .setLeader(status.leader())
                        .setRaftIndex(status.committedIndex())
                        .setRaftAppliedIndex(status.appliedIndex())
                        .setRaftTerm(status.term())
                        .setIsLearner(members.lacksVote())
                        .addAllErrors(status.errors())
                        .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
                        .build();
        Responder.send(response, observer);
    }
}

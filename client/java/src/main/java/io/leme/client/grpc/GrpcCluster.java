package io.leme.client.grpc;

import io.leme.client.config.Endpoint;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.maintenance.Alarm;
import io.leme.client.maintenance.Cluster;
import io.leme.client.maintenance.Member;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmType;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.DefragmentRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberRemoveRequest;
import io.leme.wire.rpc.MemberUpdateRequest;
import io.leme.wire.rpc.MoveLeaderRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Implements [Cluster] on etcd's Cluster and Maintenance services.
public record GrpcCluster(UnaryCalls calls) implements Cluster {
    private static final String NOT_LEADER = "etcdserver: not leader";
    private static final Duration DEFRAGMENT_TIMEOUT = Duration.ofDays(1);

    @Override
    public CompletableFuture<Member> addAsync(List<String> peerUrls, boolean learner) {
        return calls.write(
                ClusterGrpc.getMemberAddMethod(),
                MemberAddRequest.newBuilder()
                        .addAllPeerURLs(peerUrls)
                        .setIsLearner(learner)
                        .build(),
                response -> GrpcMaintenance.member(response.getMember()));
    }

    @Override
    public CompletableFuture<Void> promoteAsync(long id) {
        return calls.write(
                ClusterGrpc.getMemberPromoteMethod(),
                MemberPromoteRequest.newBuilder().setID(id).build());
    }

    @Override
    public CompletableFuture<Void> updateAsync(long id, List<String> peerUrls) {
        return calls.write(
                ClusterGrpc.getMemberUpdateMethod(),
                MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(peerUrls).build());
    }

    @Override
    public CompletableFuture<Void> removeAsync(long id) {
        return calls.write(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
    }

    @Override
    public CompletableFuture<Void> moveLeaderAsync(long id) {
        return calls.context().handOver(moveLeader(id, calls.context().pool().members()));
    }

    /// Only the leader takes this request, so it goes to one endpoint after the other.
    private CompletableFuture<Void> moveLeader(long id, List<EndpointChannel> left) {
        CompletableFuture<Void> first =
                ResultFuture.detach(
                                calls.callMember(
                                        left.get(0),
                                        MaintenanceGrpc.getMoveLeaderMethod(),
                                        MoveLeaderRequest.newBuilder().setTargetID(id).build(),
                                        response -> response))
                        .thenAccept(response -> {});
        return first.exceptionallyCompose(thrown -> {
            Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            boolean elsewhere =
                    failure instanceof StoreException refusal && refusal.text().equals(NOT_LEADER);
            return elsewhere && left.size() > 1
                    ? moveLeader(id, left.subList(1, left.size()))
                    : CompletableFuture.failedFuture(failure);
        });
    }

    @Override
    public CompletableFuture<List<Alarm>> alarmsAsync() {
        return calls.read(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build(),
                response -> response.getAlarmsList().stream().map(GrpcCluster::alarm).toList());
    }

    private static Alarm alarm(AlarmMember wire) {
        Alarm.Kind kind =
                wire.getAlarm() == AlarmType.NOSPACE ? Alarm.Kind.NO_SPACE : Alarm.Kind.CORRUPT;
        return new Alarm(wire.getMemberID(), kind);
    }

    @Override
    public CompletableFuture<Void> disarmAsync(Alarm alarm) {
        return calls.write(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.member())
                        .setAlarm(
                                switch (alarm.kind()) {
                                    case NO_SPACE -> AlarmType.NOSPACE;
                                    case CORRUPT -> AlarmType.CORRUPT;
                                })
                        .build());
    }

    @Override
    public CompletableFuture<Void> defragmentAsync(Endpoint endpoint) {
        return calls.callMember(
                calls.context().pool().member(endpoint),
                MaintenanceGrpc.getDefragmentMethod(),
                DefragmentRequest.getDefaultInstance(),
                UnaryCalls::discard,
                DEFRAGMENT_TIMEOUT);
    }
}

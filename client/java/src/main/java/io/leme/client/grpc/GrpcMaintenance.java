package io.leme.client.grpc;

import io.leme.client.config.Endpoint;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.grpc.channel.EndpointChannel;
import io.leme.client.grpc.channel.ResultFuture;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.KvRequestConverter;
import io.leme.client.grpc.convert.KvResponseConverter;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import io.leme.client.maintenance.EndpointHealth;
import io.leme.client.maintenance.FollowProgress;
import io.leme.client.maintenance.HistoryHash;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.maintenance.Member;
import io.leme.client.maintenance.MemberStatus;
import io.leme.wire.follow.FollowGrpc;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Implements [Maintenance] on etcd's Maintenance and Cluster services.
public record GrpcMaintenance(UnaryCalls calls) implements Maintenance {
    private static final KeyRange HEALTH_KEY = KeyRange.single(ByteSequence.utf8("health"));

    @Override
    public List<Endpoint> endpoints() {
        return calls.context().pool().members().stream().map(EndpointChannel::endpoint).toList();
    }

    @Override
    public CompletableFuture<MemberStatus> statusAsync(Endpoint endpoint) {
        return calls.callMember(
                member(endpoint),
                MaintenanceGrpc.getStatusMethod(),
                StatusRequest.getDefaultInstance(),
                GrpcMaintenance::status);
    }

    @Override
    public CompletableFuture<EndpointHealth> healthAsync(Endpoint endpoint) {
        long begin = calls.context().now();
        var read =
                calls.callMember(
                        member(endpoint),
                        KVGrpc.getRangeMethod(),
                        KvRequestConverter.range(HEALTH_KEY, RangeOptions.standard()),
                        KvResponseConverter::range);
        return calls.context()
                .handOver(
                        ResultFuture.detach(read)
                                .handle((found, failure) ->
                                        health(
                                                endpoint,
                                                Duration.ofNanos(calls.context().now() - begin),
                                                failure)));
    }

    @Override
    public CompletableFuture<HistoryHash> hashAsync(Endpoint endpoint, long revision) {
        return calls.callMember(
                member(endpoint),
                MaintenanceGrpc.getHashKVMethod(),
                HashKVRequest.newBuilder().setRevision(revision).build(),
                GrpcMaintenance::hash);
    }

    @Override
    public CompletableFuture<List<Member>> membersAsync(boolean linearizable) {
        return calls.read(
                ClusterGrpc.getMemberListMethod(),
                MemberListRequest.newBuilder().setLinearizable(linearizable).build(),
                answer -> answer.getMembersList().stream().map(GrpcMaintenance::member).toList());
    }

    @Override
    public CompletableFuture<FollowProgress> followProgressAsync() {
        return calls.read(
                FollowGrpc.getStatusMethod(),
                FollowStatusRequest.getDefaultInstance(),
                wire ->
                        new FollowProgress(
                                FollowProgress.Phase.valueOf(wire.getPhase().name()),
                                wire.getSourceEndpointsList(),
                                wire.getSourceRevision(),
                                Duration.ofNanos((long) (wire.getLagSeconds() * 1e9)),
                                wire.getProblem()));
    }

    private EndpointChannel member(Endpoint endpoint) {
        return calls.context().pool().member(endpoint);
    }

    /// A member that denies this caller the permission to read is healthy, as for `etcdctl endpoint
    /// health`.
    private static EndpointHealth health(
            Endpoint endpoint, Duration took, @Nullable Throwable failure) {
        if (failure == null) {
            return new EndpointHealth(endpoint, true, took, "");
        }
        boolean refused =
                failure instanceof StoreException known
                        && known.code() == ErrorCode.PERMISSION_DENIED;
        return new EndpointHealth(
                endpoint, refused, took, refused ? "" : String.valueOf(failure.getMessage()));
    }

    private static MemberStatus status(StatusResponse wire) {
        return new MemberStatus(
                new MemberStatus.Identity(
                        wire.getHeader().getClusterId(),
                        wire.getHeader().getMemberId(),
                        wire.getHeader().getRevision()),
                wire.getVersion(),
                new MemberStatus.Size(
                        wire.getDbSize(),
                        wire.getDbSizeInUse(),
                        Math.max(0, wire.getDbSizeQuota())),
                new MemberStatus.RaftPosition(
                        wire.getLeader(),
                        wire.getRaftTerm(),
                        wire.getRaftIndex(),
                        wire.getRaftAppliedIndex()),
                wire.getIsLearner(),
                wire.getErrorsList());
    }

    private static HistoryHash hash(HashKVResponse wire) {
        return new HistoryHash(wire.getHash(), wire.getCompactRevision(), wire.getHashRevision());
    }

    static Member member(io.leme.wire.rpc.Member wire) {
        return new Member(
                wire.getID(),
                wire.getName(),
                wire.getPeerURLsList(),
                wire.getClientURLsList(),
                wire.getIsLearner());
    }
}

package io.leme.store.follow;

import io.grpc.Status;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.FakeSource.Machine;
import io.leme.wire.follow.FollowStatusRequest;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmResponse;
import io.leme.wire.rpc.AuthRoleListRequest;
import io.leme.wire.rpc.AuthRoleListResponse;
import io.leme.wire.rpc.AuthStatusRequest;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.AuthUserListRequest;
import io.leme.wire.rpc.AuthUserListResponse;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.LeaseLeasesResponse;
import io.leme.wire.rpc.LeaseRevokeRequest;
import io.leme.wire.rpc.LeaseStatus;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.LeaseTimeToLiveResponse;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import io.leme.wire.rpc.StatusRequest;
import io.leme.wire.rpc.StatusResponse;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.Collection;
import java.util.Optional;

/// The responses of one member of a [FakeSource]. As in etcd, only linearizable reads and requests
/// that go through the log need a leader. Refusals are thrown as [StoreErrorException].
///
/// @param namespace that a proxy puts before each key of a range or a watch
record FakeSourceService(FakeSource etcd, Machine machine, String namespace) {
    static boolean needsLeader(Object request) {
        return switch (request) {
            case RangeRequest range -> !range.getSerializable();
            case MemberListRequest list -> list.getLinearizable();
            case StatusRequest _, HashKVRequest _, SnapshotRequest _ -> false;
            case LeaseLeasesRequest _, FollowStatusRequest _, WatchRequest _ -> false;
            default -> true;
        };
    }

    Object answer(Object request) {
        if (request instanceof FollowStatusRequest) {
            throw Status.UNIMPLEMENTED.asRuntimeException();
        }
        if (machine.learner
                && !(request instanceof StatusRequest || request instanceof SnapshotRequest)
                && !(request instanceof RangeRequest range && range.getSerializable())) {
            throw new StoreErrorException(StoreError.NOT_FOR_LEARNERS);
        }
        FakeDatabase data = machine.data();
        return switch (request) {
            case RangeRequest range -> range(range);
            case StatusRequest _ -> status();
            case MemberListRequest _ -> members();
            case HashKVRequest hash -> hash(data.read(hash.getRevision()));
            case SnapshotRequest _ ->
                    SnapshotResponse.newBuilder().setBlob(data.snapshot()).build();
            case WatchRequest _ ->
                    WatchResponse.newBuilder().setHeader(header()).setCreated(true).build();
            case LeaseLeasesRequest _ -> leases();
            case LeaseTimeToLiveRequest lease ->
                    LeaseTimeToLiveResponse.newBuilder()
                            .setHeader(header())
                            .setID(lease.getID())
                            .setTTL(data.leases.getOrDefault(lease.getID(), -1L))
                            .setGrantedTTL(data.leases.getOrDefault(lease.getID(), 0L))
                            .build();
            case PutRequest put -> put(put);
            case ChangesRequest _ -> throw Status.UNIMPLEMENTED.asRuntimeException();
            default -> apply(request, data);
        };
    }

    private PutResponse put(PutRequest put) {
        if (machine.data().isCorrupt()) {
            throw new StoreErrorException(StoreError.CORRUPT);
        }
        etcd.commit(
                machine.cluster,
                next -> next.put(namespace + put.getKey().toStringUtf8(), put.getValue()));
        return PutResponse.newBuilder().setHeader(header()).build();
    }

    private Object apply(Object request, FakeDatabase data) {
        data.index++;
        return switch (request) {
            case AlarmRequest alarm -> alarm(alarm, data);
            case AuthUserListRequest _ ->
                    AuthUserListResponse.newBuilder().setHeader(header()).build();
            case AuthRoleListRequest _ ->
                    AuthRoleListResponse.newBuilder().setHeader(header()).build();
            case AuthStatusRequest _ ->
                    AuthStatusResponse.newBuilder()
                            .setHeader(header())
                            .setAuthRevision(data.authRevision)
                            .build();
            case LeaseRevokeRequest revoke when revoke.getID() == 0 ->
                    throw new StoreErrorException(
                            data.isCorrupt() ? StoreError.CORRUPT : StoreError.LEASE_NOT_FOUND);
            default -> throw new AssertionError("a standby has sent " + request.getClass());
        };
    }

    ResponseHeader header() {
        return ResponseHeader.newBuilder()
                .setClusterId(machine.cluster.id)
                .setMemberId(machine.id())
                .setRevision(machine.data().head.number)
                .setRaftTerm(machine.data().term)
                .build();
    }

    /// Empty for a key outside the namespace.
    private Optional<KeyValue> visible(KeyValue kv) {
        if (namespace.isEmpty()) {
            return Optional.of(kv);
        }
        return kv.getKey().toStringUtf8().startsWith(namespace)
                ? Optional.of(
                        kv.toBuilder().setKey(kv.getKey().substring(namespace.length())).build())
                : Optional.empty();
    }

    WatchResponse eventsSince(long revision) {
        var response = WatchResponse.newBuilder().setHeader(header());
        if (revision < machine.data().compacted) {
            return response.setCanceled(true).setCompactRevision(machine.data().compacted).build();
        }
        for (FakeRevision each : machine.data().head.since(revision)) {
            for (Event event : each.events) {
                visible(event.getKv())
                        .ifPresent(kv -> response.addEvents(event.toBuilder().setKv(kv)));
            }
        }
        return response.build();
    }

    private RangeResponse range(RangeRequest request) {
        String from = namespace + request.getKey().toStringUtf8();
        String end =
                switch (request.getRangeEnd().toStringUtf8()) {
                    case "" -> from + "\0";
                    case "\0" -> namespace + Character.MAX_VALUE;
                    case String key -> namespace + key;
                };
        Collection<KeyValue> found =
                machine.data().read(request.getRevision()).keys.subMap(from, end).values();
        var response = RangeResponse.newBuilder().setHeader(header()).setCount(found.size());
        if (!request.getCountOnly()) {
            found.stream()
                    .limit(request.getLimit() > 0 ? request.getLimit() : found.size())
                    .map(kv -> request.getKeysOnly() ? kv.toBuilder().clearValue().build() : kv)
                    .forEach(kv -> response.addKvs(visible(kv).orElseThrow()));
            response.setMore(response.getKvsCount() < found.size());
        }
        return response.build();
    }

    private HashKVResponse hash(FakeRevision at) {
        return HashKVResponse.newBuilder()
                .setHeader(header())
                .setHash(machine.data().hash(at))
                .setCompactRevision(machine.data().compacted)
                .build();
    }

    private StatusResponse status() {
        FakeDatabase data = machine.data();
        var status =
                StatusResponse.newBuilder()
                        .setHeader(header())
                        .setVersion(etcd.version)
                        .setDbSize(etcd.sizeBytes)
                        .setDbSizeInUse(etcd.sizeBytes)
                        .setRaftTerm(data.term)
                        .setRaftIndex(data.index)
                        .setRaftAppliedIndex(data.index)
                        .setIsLearner(machine.learner);
        if (machine.hasLeader()) {
            for (Machine each : machine.cluster.members) {
                if (each.cluster.equals(machine.cluster) && each.serves()) {
                    status.setLeader(each.id());
                }
            }
        } else {
            status.addErrors(StoreError.NO_LEADER.text());
        }
        for (AlarmMember alarm : data.alarms) {
            status.addErrors(
                    "memberID:"
                            + Long.toUnsignedString(alarm.getMemberID())
                            + " alarm:"
                            + alarm.getAlarm()
                            + " ");
        }
        return status.build();
    }

    private MemberListResponse members() {
        var list = MemberListResponse.newBuilder().setHeader(header().toBuilder().clearRevision());
        for (Machine each : machine.cluster.members) {
            list.addMembers(
                    Member.newBuilder()
                            .setID(machine.cluster.id << 8 | each.number)
                            .setName(each.toString())
                            .setIsLearner(each.learner)
                            .addClientURLs(each.url.toString()));
        }
        return list.build();
    }

    private LeaseLeasesResponse leases() {
        var list = LeaseLeasesResponse.newBuilder().setHeader(header());
        machine.data()
                .leases
                .keySet()
                .forEach(id -> list.addLeases(LeaseStatus.newBuilder().setID(id)));
        return list.build();
    }

    private AlarmResponse alarm(AlarmRequest request, FakeDatabase data) {
        var response = AlarmResponse.newBuilder().setHeader(header());
        var alarm =
                AlarmMember.newBuilder()
                        .setMemberID(request.getMemberID())
                        .setAlarm(request.getAlarm())
                        .build();
        if (request.getAction() == AlarmRequest.AlarmAction.GET) {
            response.addAllAlarms(data.alarms);
        } else if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            data.alarms.add(alarm);
            response.addAlarms(alarm);
        } else if (data.alarms.remove(alarm)) {
            response.addAlarms(alarm);
        }
        return response.build();
    }
}

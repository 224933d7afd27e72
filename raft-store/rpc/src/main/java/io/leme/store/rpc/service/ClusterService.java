package io.leme.store.rpc.service;

import io.grpc.stub.StreamObserver;
import io.leme.store.apply.MemberRecord;
import io.leme.store.rpc.call.Responder;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.service.cluster.Members;
import io.leme.wire.rpc.ClusterGrpc;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberAddResponse;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.MemberPromoteRequest;
import io.leme.wire.rpc.MemberPromoteResponse;
import io.leme.wire.rpc.MemberRemoveRequest;
import io.leme.wire.rpc.MemberRemoveResponse;
import io.leme.wire.rpc.MemberUpdateRequest;
import io.leme.wire.rpc.MemberUpdateResponse;
import java.util.List;

/// etcd's Cluster service. As in etcd, its response headers have no revision.
public final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final Members members;
    private final ResponseHeaderFactory headers;

    public ClusterService(Members members, ResponseHeaderFactory headers) {
        this.members = members;
        this.headers = headers;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> observer) {
        Responder.send(
                members.list(request.getLinearizable()),
                all ->
                        MemberListResponse.newBuilder()
                                .setHeader(headers.at(0))
                                .addAllMembers(all(all))
                                .build(),
                observer);
    }

    @Override
    public void memberAdd(MemberAddRequest request, StreamObserver<MemberAddResponse> observer) {
        Responder.send(
                members.add(request.getPeerURLsList(), request.getIsLearner()),
                added ->
                        MemberAddResponse.newBuilder()
                                .setHeader(headers.at(0))
                                .setMember(member(added))
                                .addAllMembers(all(members.list()))
                                .build(),
                observer);
    }

    @Override
    public void memberRemove(
            MemberRemoveRequest request, StreamObserver<MemberRemoveResponse> observer) {
        Responder.send(
                members.remove(request.getID()),
                done ->
                        MemberRemoveResponse.newBuilder()
                                .setHeader(headers.at(0))
                                .addAllMembers(all(members.list()))
                                .build(),
                observer);
    }

    @Override
    public void memberUpdate(
            MemberUpdateRequest request, StreamObserver<MemberUpdateResponse> observer) {
        Responder.send(
                members.update(request.getID(), request.getPeerURLsList()),
                done ->
                        MemberUpdateResponse.newBuilder()
                                .setHeader(headers.at(0))
                                .addAllMembers(all(members.list()))
                                .build(),
                observer);
    }

    @Override
    public void memberPromote(
            MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> observer) {
        Responder.send(
                members.promote(request.getID()),
                done ->
                        MemberPromoteResponse.newBuilder()
                                .setHeader(headers.at(0))
                                .addAllMembers(all(members.list()))
                                .build(),
                observer);
    }

    private static List<Member> all(List<MemberRecord> members) {
        return members.stream().map(ClusterService::member).toList();
    }

    private static Member member(MemberRecord member) {
        return Member.newBuilder()
                .setID(member.id())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.learner())
                .build();
    }
}

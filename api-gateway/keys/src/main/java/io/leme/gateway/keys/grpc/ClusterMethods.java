package io.leme.gateway.keys.grpc;

import com.google.protobuf.MessageLite;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorReason;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.probe.VersionHandler;
import io.leme.gateway.keys.space.NamespaceKeys;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.GoText;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.AlarmResponse;
import io.leme.wire.rpc.AuthStatusResponse;
import io.leme.wire.rpc.AuthenticateResponse;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.StatusResponse;
import java.util.TreeSet;

/// What etcd's clients ask about the cluster. The gateways are its members, and each is its own
/// leader. All administration is refused.
record ClusterMethods(Gateways gateways, GatewayHeaders headers) {
    /// Answers a method that needs no key space.
    MessageLite answer(Request request) {
        return switch (request.path()) {
            case "/etcdserverpb.Cluster/MemberList" -> members();
            case "/etcdserverpb.Auth/AuthStatus" ->
                    AuthStatusResponse.newBuilder()
                            .setHeader(headers.at(0))
                            .setEnabled(true)
                            .build();
            case "/etcdserverpb.Maintenance/Alarm" -> {
                if (GrpcFrames.single(request, AlarmRequest.parser(), GrpcFrames.SMALL).getAction()
                        != AlarmRequest.AlarmAction.GET) {
                    throw KeyErrors.of(ErrorReason.PERMISSION_DENIED);
                }
                yield AlarmResponse.newBuilder().setHeader(headers.at(0)).build();
            }
            default ->
                    throw request.path().startsWith("/etcdserverpb.")
                            ? KeyErrors.of(ErrorReason.PERMISSION_DENIED)
                            : KeyErrors.rejected(
                                    ErrorCode.UNIMPLEMENTED,
                                    "grpc: the gateway does not serve this method");
        };
    }

    /// The size and the quota are those of the namespace.
    StatusResponse status(NamespaceKeys keys) {
        ResponseHeader header = headers.at(keys.revision());
        long bytes = keys.usage().getBytes();
        return StatusResponse.newBuilder()
                .setHeader(header)
                .setVersion(VersionHandler.ETCD_VERSION)
                .setLeader(header.getMemberId())
                .setRaftTerm(GatewayHeaders.TERM)
                .setRaftIndex(header.getRevision())
                .setRaftAppliedIndex(header.getRevision())
                .setDbSize(bytes)
                .setDbSizeInUse(bytes)
                .setDbSizeQuota(keys.limits().getBytes())
                .build();
    }

    AuthenticateResponse token(EtcdLogin login) {
        if (!login.namespace().isEmpty() && !NameRules.dnsLabel(login.namespace()).isEmpty()) {
            throw ApiErrors.badRequest(
                    GoText.quoted(login.namespace()) + " is not the name of a namespace");
        }
        return AuthenticateResponse.newBuilder()
                .setHeader(headers.at(0))
                .setToken(login.token())
                .build();
    }

    private MemberListResponse members() {
        var urls = new TreeSet<>(gateways.urls().get());
        urls.add(gateways.ownUrl());
        var response = MemberListResponse.newBuilder().setHeader(headers.at(0));
        for (String url : urls) {
            response.addMembers(
                    Member.newBuilder()
                            .setID(GatewayHeaders.idOf(url))
                            .setName(url.replace("https://", ""))
                            .addClientURLs(url));
        }
        return response.build();
    }
}

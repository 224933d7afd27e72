package io.leme.gateway.keys.grpc;

import com.google.protobuf.GeneratedMessage;
import com.google.protobuf.MessageLite;
import io.leme.common.digest.Digests;
import io.leme.machinery.meta.status.ApiException;
import io.leme.wire.rpc.ResponseHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// The headers of responses. They name the gateway as the member, and never change their term.
///
/// Threads: any.
final class GatewayHeaders {
    static final long TERM = 1;

    private final Gateways gateways;
    private final long memberId;
    private volatile long clusterId;

    GatewayHeaders(Gateways gateways) {
        this.gateways = gateways;
        this.memberId = idOf(gateways.ownUrl());
    }

    /// Positive, because some clients print IDs with a sign.
    static long idOf(String name) {
        return ByteBuffer.wrap(Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_8)))
                        .getLong()
                >>> 1;
    }

    /// Whether [#at] never waits.
    boolean knowCluster() {
        return clusterId != 0;
    }

    /// Never fails, because the write that it reports has happened. Clients take 0 for an unknown
    /// cluster.
    ResponseHeader at(long revision) {
        if (clusterId == 0) {
            try {
                clusterId = idOf(gateways.clusterName().get());
            } catch (ApiException unavailable) {
                clusterId = 0;
            }
        }
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(memberId)
                .setRaftTerm(TERM)
                .setRevision(revision)
                .build();
    }

    /// The response with such a header in the place of its own, of which the revision is kept.
    MessageLite completed(GeneratedMessage response) {
        var field = response.getDescriptorForType().findFieldByName("header");
        long revision = ((ResponseHeader) response.getField(field)).getRevision();
        return response.toBuilder().setField(field, at(revision)).build();
    }
}

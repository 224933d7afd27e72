package io.leme.client.grpc.channel;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

/// Request header by which a member ends a stream when it loses its leader, instead of keeping it
/// open without events, so that the client continues on another member (etcd:
/// `clientv3.WithRequireLeader`).
public final class RequireLeaderHeader {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private RequireLeaderHeader() {}

    /// The channel, with the header on each call. A member without a leader refuses them at once.
    static Channel on(Channel channel) {
        return ClientInterceptors.intercept(
                channel, MetadataUtils.newAttachHeadersInterceptor(create()));
    }

    public static Metadata create() {
        Metadata headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        return headers;
    }
}

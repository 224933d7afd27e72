package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.eventually;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.RangeRequest;
import java.util.concurrent.atomic.AtomicReference;

/// A client that can tell whether the gateway has served its last call on the event loop: only the
/// responses of Armeria have a date.
final class KnownCaller {
    private static final Metadata.Key<String> DATE =
            Metadata.Key.of("date", Metadata.ASCII_STRING_MARSHALLER);

    private final AtomicReference<Metadata> headers = new AtomicReference<>();
    private final AtomicReference<Metadata> trailers = new AtomicReference<>();
    private final Channel channel;

    KnownCaller(Channel plain) {
        channel =
                ClientInterceptors.intercept(
                        plain, MetadataUtils.newCaptureMetadataInterceptor(headers, trailers));
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel);
    }

    LeaseGrpc.LeaseBlockingStub leases() {
        return LeaseGrpc.newBlockingStub(channel);
    }

    Channel channel() {
        return channel;
    }

    boolean wasOnLoop() {
        return !(headers.get() != null ? headers.get() : trailers.get()).containsKey(DATE);
    }

    /// Repeats a call until it is served on the event loop.
    KnownCaller onLoop(Runnable call) {
        eventually(() -> {
            call.run();
            return wasOnLoop();
        });
        return this;
    }

    /// Reads until the gateway knows this caller.
    KnownCaller introduced() {
        return onLoop(() ->
                kv().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build()));
    }
}

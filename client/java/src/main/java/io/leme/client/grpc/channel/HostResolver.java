package io.leme.client.grpc.channel;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.leme.client.config.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Resolves a host that gRPC's own resolver refuses because [URI] does, such as `state_store`.
final class HostResolver extends NameResolver {
    private final Endpoint endpoint;
    private final Args args;
    private @Nullable Listener2 listener;

    private HostResolver(Endpoint endpoint, Args args) {
        this.endpoint = endpoint;
        this.args = args;
    }

    static boolean isNeededFor(Endpoint endpoint) {
        return URI.create("//" + endpoint.authority()).getHost() == null;
    }

    static Factory factory(Endpoint endpoint) {
        return new Factory() {
            @Override
            public NameResolver newNameResolver(URI target, Args args) {
                return new HostResolver(endpoint, args);
            }

            @Override
            public String getDefaultScheme() {
                return "dns";
            }
        };
    }

    /// Without the port, which gRPC would take for a part of the name in a certificate.
    @Override
    public String getServiceAuthority() {
        return endpoint.host();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        Listener2 told = Objects.requireNonNull(listener);
        Objects.requireNonNull(args.getOffloadExecutor())
                .execute(() -> {
                    var result = ResolutionResult.newBuilder().setAddressesOrError(lookUp());
                    args.getSynchronizationContext().execute(() -> told.onResult2(result.build()));
                });
    }

    private StatusOr<List<EquivalentAddressGroup>> lookUp() {
        try {
            return StatusOr.fromValue(
                    Arrays.stream(InetAddress.getAllByName(endpoint.host()))
                            .map(address -> new InetSocketAddress(address, endpoint.port()))
                            .map(EquivalentAddressGroup::new)
                            .toList());
        } catch (UnknownHostException unknown) {
            return StatusOr.fromStatus(Status.UNAVAILABLE.withCause(unknown));
        }
    }

    @Override
    public void shutdown() {}
}

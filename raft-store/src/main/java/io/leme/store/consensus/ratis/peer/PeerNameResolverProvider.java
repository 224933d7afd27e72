package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.apache.ratis.thirdparty.io.grpc.internal.DnsNameResolverProvider;
import org.jspecify.annotations.Nullable;

/// Resolves host names with an underscore, which Docker gives to containers and etcd accepts.
/// gRPC's resolver refuses them, and gets all other names. The copy of gRPC inside Ratis finds this
/// class as a service, for Ratis' channels and ours.
///
/// Test: `PeerNameResolverProviderTest`.
public final class PeerNameResolverProvider extends NameResolverProvider {
    private final DnsNameResolverProvider standard = new DnsNameResolverProvider();

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        String path = Objects.requireNonNullElse(target.getPath(), "");
        return path.contains("_")
                ? new HostResolver(Address.parse(path.substring(1)), arguments)
                : standard.newNameResolver(target, arguments);
    }

    @Override
    public String getDefaultScheme() {
        return standard.getDefaultScheme();
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return standard.priority() + 1;
    }

    /// Belongs to the channel's synchronization context. gRPC asks again when a look-up or a
    /// connection has failed.
    private static final class HostResolver extends NameResolver {
        private final Address address;
        private final Args arguments;
        private @Nullable Listener2 listener;
        private boolean resolving;

        HostResolver(Address address, Args arguments) {
            this.address = address;
            this.arguments = arguments;
        }

        /// Without the port, because gRPC takes all of such an authority for the name that a
        /// certificate must have.
        @Override
        public String getServiceAuthority() {
            return address.host();
        }

        @Override
        public void start(Listener2 channel) {
            listener = channel;
            refresh();
        }

        @Override
        public void refresh() {
            if (resolving) {
                return;
            }
            resolving = true;
            Objects.requireNonNull(arguments.getOffloadExecutor())
                    .execute(() -> {
                        StatusOr<List<EquivalentAddressGroup>> found = lookUp();
                        arguments.getSynchronizationContext().execute(() -> report(found));
                    });
        }

        private StatusOr<List<EquivalentAddressGroup>> lookUp() {
            try {
                return StatusOr.fromValue(
                        Stream.of(InetAddress.getAllByName(address.host()))
                                .map(host -> new InetSocketAddress(host, address.port()))
                                .map(EquivalentAddressGroup::new)
                                .toList());
            } catch (UnknownHostException unknown) {
                return StatusOr.fromStatus(
                        Status.UNAVAILABLE.withDescription("cannot resolve " + address.host()));
            }
        }

        private void report(StatusOr<List<EquivalentAddressGroup>> found) {
            resolving = false;
            if (listener != null) {
                var _ =
                        listener.onResult2(
                                ResolutionResult.newBuilder().setAddressesOrError(found).build());
            }
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}

package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.InternalChannelz;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;

/// Finds the ports that the system has chosen for the peer port. Ratis does not hand out its gRPC
/// server and tells only one of its ports, so the server is looked up in gRPC's registry.
final class BoundAddresses {
    private BoundAddresses() {}

    /// Returns `wanted` with the chosen ports in place of 0.
    ///
    /// @param service a service of the running server, and of no other
    static List<Address> of(List<Address> wanted, ServerServiceDefinition service) {
        if (wanted.stream().noneMatch(address -> address.port() == 0)) {
            return wanted;
        }
        List<InetSocketAddress> chosen = new ArrayList<>(sockets(service));
        for (Address address : wanted) {
            chosen.removeIf(socket -> socket.getPort() == address.port() && isOn(address, socket));
        }
        List<Address> bound = new ArrayList<>();
        for (Address address : wanted) {
            bound.add(address.port() == 0 ? take(chosen, address) : address);
        }
        return bound;
    }

    private static Address take(List<InetSocketAddress> chosen, Address address) {
        InetSocketAddress socket =
                chosen.stream()
                        .filter(candidate -> isOn(address, candidate))
                        .findFirst()
                        .orElseGet(chosen::getFirst);
        chosen.remove(socket);
        return new Address(address.host(), socket.getPort());
    }

    /// A socket that is bound to `0.0.0.0` may report `::`.
    private static boolean isOn(Address address, InetSocketAddress socket) {
        InetAddress host = new InetSocketAddress(address.host(), 0).getAddress();
        return socket.getAddress().isAnyLocalAddress()
                ? host != null && host.isAnyLocalAddress()
                : socket.getAddress().equals(host);
    }

    private static List<InetSocketAddress> sockets(ServerServiceDefinition service) {
        return InternalChannelz.instance().getServers(0, 1 << 10).servers.stream()
                .map(Server.class::cast)
                .filter(server -> server.getServices().contains(service))
                .flatMap(server -> server.getListenSockets().stream())
                .map(InetSocketAddress.class::cast)
                .toList();
    }
}

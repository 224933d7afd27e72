package io.leme.simulation.node;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectIndex;
import java.util.concurrent.atomic.AtomicInteger;

/// Hands out the addresses of 198.19.0.0/16 that no node has yet. It takes them in turn, so an
/// address is not handed out twice while its first owner is still being written.
///
/// The range is reserved for tests and not routed, so that a client that connects to a simulated
/// node reaches no real host.
///
/// Threads: any.
final class AddressPool {
    private static final String PREFIX = "198.19.";
    private static final int SIZE = 1 << 16;
    private static final int SUBNET_SIZE = 1 << 8;

    private static final ObjectIndex NODE_IP =
            new ObjectIndex(node -> node.status().path("addresses").findValuesAsText("address"));

    private final Informer nodes;
    private final AtomicInteger cursor = new AtomicInteger();

    AddressPool(Informer nodes) {
        this.nodes = nodes;
    }

    /// @throws IllegalStateException if all are in use
    String next() {
        for (int tried = 0; tried < SIZE; tried++) {
            int number = Math.floorMod(cursor.getAndIncrement(), SIZE);
            int host = number % SUBNET_SIZE;
            String address = PREFIX + number / SUBNET_SIZE + "." + host;
            if (host > 0 && host < SUBNET_SIZE - 1 && nodes.indexed(NODE_IP, address).isEmpty()) {
                return address;
            }
        }
        throw new IllegalStateException("all addresses of " + PREFIX + "0.0/16 are in use");
    }
}

package io.leme.store.ratis.transport;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.PeerListeners;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A peer port and a link to it, each with its own event loop.
public final class Loopback implements AutoCloseable {
    private final PeerEventLoop serving = new PeerEventLoop(Duration.ZERO);
    private final PeerEventLoop calling = new PeerEventLoop(Duration.ZERO);
    private final PeerSockets sockets;
    private final PeerLink link;

    public Loopback(StreamService service) throws IOException {
        var listeners = new PeerListeners(List.of(new Address("127.0.0.1", 0)), false, Set.of());
        sockets = PeerSockets.open(serving, listeners, Optional.empty(), service);
        link = linkTo(address());
    }

    public Address address() {
        return sockets.addresses().getFirst();
    }

    public PeerLink linkTo(Address address) {
        return new PeerLink(calling, 7, address, Optional.empty());
    }

    public PeerStream open(StreamListener listener) {
        return link.open("/test.Service/Method", listener);
    }

    public void closePort() {
        sockets.close();
    }

    @Override
    public void close() {
        calling.close();
        serving.close();
    }
}

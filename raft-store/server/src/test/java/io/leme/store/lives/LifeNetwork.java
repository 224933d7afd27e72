package io.leme.store.lives;

import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.fixture.Relay;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The connections between the members 0 to n - 1, with a [Relay] for each direction.
final class LifeNetwork implements AutoCloseable {
    enum Access {
        NONE,
        /// The member can call the others, as for a repair, but no leader reaches it.
        OUTGOING,
        FULL
    }

    private record Route(int from, int to) {}

    private final List<Integer> ports;
    private final Map<Route, Relay> relays = new HashMap<>();
    private final Map<Integer, Access> access = new HashMap<>();

    LifeNetwork(List<Integer> ports) {
        this.ports = ports;
    }

    List<Member> membersSeenBy(int self) {
        List<Member> members = new ArrayList<>();
        for (int id = 0; id < ports.size(); id++) {
            int port = ports.get(id);
            if (id != self) {
                var relay = new Relay(port);
                relay.cut();
                relays.put(new Route(self, id), relay);
                port = relay.port();
            }
            members.add(new Member(id, new Address("127.0.0.1", port)));
        }
        access.put(self, Access.NONE);
        return members;
    }

    /// A route that opens resets its dead connections, so that nobody waits for their timeout.
    void set(int member, Access granted) {
        List<Route> before = relays.keySet().stream().filter(this::isOpen).toList();
        access.put(member, granted);
        relays.forEach((route, relay) -> {
            if (!isOpen(route)) {
                relay.cut();
            } else if (!before.contains(route)) {
                relay.heal();
                relay.reset();
            }
        });
    }

    /// As the kernel does for a process that has ended.
    void resetConnectionsOf(int member) {
        relays.forEach((route, relay) -> {
            if (route.from == member || route.to == member) {
                relay.reset();
            }
        });
    }

    boolean reaches(int member) {
        return access.get(member) == Access.FULL;
    }

    private boolean isOpen(Route route) {
        return access.get(route.from) != Access.NONE && reaches(route.to);
    }

    @Override
    public void close() throws IOException {
        for (Relay relay : relays.values()) {
            relay.close();
        }
    }
}

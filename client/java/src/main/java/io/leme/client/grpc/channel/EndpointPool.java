package io.leme.client.grpc.channel;

import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Channels to all endpoints, and the choice of the endpoint for the next request or stream.
public final class EndpointPool implements AutoCloseable {
    private static final Duration RECONNECT_ONE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RECONNECT_ALL_INTERVAL = Duration.ofMillis(100);
    private static final long CLOSE_SECONDS = 5;

    private final List<EndpointChannel> members;
    private final EndpointPolicy policy;
    private final ChannelFactory factory;
    private final AtomicInteger nextIndex = new AtomicInteger();

    /// @param timer checks the TLS files for changes
    /// @param authentication null for none
    /// @throws IllegalArgumentException if TLS files can't be read
    EndpointPool(
            ClientSettings settings,
            ScheduledExecutorService timer,
            LongSupplier nanoTime,
            @Nullable UserAuthentication authentication) {
        this.policy = settings.policy();
        this.factory = new ChannelFactory(settings, timer, authentication);
        List<EndpointChannel> members = new ArrayList<>();
        for (Endpoint endpoint : settings.endpoints()) {
            members.add(
                    new EndpointChannel(
                            members.size(),
                            endpoint,
                            factory.isPlaintext(endpoint),
                            factory.channel(endpoint),
                            nanoTime));
        }
        this.members = List.copyOf(members);
    }

    public List<EndpointChannel> members() {
        return members;
    }

    /// @throws IllegalArgumentException if the client was not built with this endpoint
    public EndpointChannel member(Endpoint endpoint) {
        return members.stream()
                .filter(candidate -> candidate.endpoint().equals(endpoint))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "not an endpoint of this client: " + endpoint));
    }

    /// The endpoint for a new request or stream.
    public EndpointChannel first() {
        int start =
                switch (policy) {
                    case ROUND_ROBIN -> nextIndex.getAndIncrement();
                    case STICKY -> nextIndex.get();
                };
        return firstReachable(start);
    }

    /// The endpoint for a retry after `failed`: another one, if there is one.
    public EndpointChannel after(EndpointChannel failed) {
        int next = failed.index() + 1;
        if (policy == EndpointPolicy.STICKY) {
            nextIndex.compareAndSet(failed.index(), next % members.size());
        }
        return firstReachable(next);
    }

    /// The first endpoint from `start` on, in turn, that looks reachable; if none does, the one at
    /// `start`.
    private EndpointChannel firstReachable(int start) {
        for (int i = 0; i < members.size(); i++) {
            EndpointChannel member = members.get(Math.floorMod(start + i, members.size()));
            if (member.looksReachable()) {
                return member;
            }
            member.reconnect(RECONNECT_ONE_INTERVAL);
        }
        members.forEach(member -> member.reconnect(RECONNECT_ALL_INTERVAL));
        return members.get(Math.floorMod(start, members.size()));
    }

    /// Closes all channels, and waits at most 5 s for their connections to end.
    @Override
    public void close() {
        members.forEach(member -> member.channel().shutdownNow());
        awaitChannels();
        factory.close();
    }

    private void awaitChannels() {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
        try {
            for (EndpointChannel member : members) {
                long left = deadline - System.nanoTime();
                member.channel().awaitTermination(left, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}

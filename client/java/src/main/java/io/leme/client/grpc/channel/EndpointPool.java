package io.leme.client.grpc.channel;

import io.grpc.ManagedChannel;
import io.leme.client.config.ClientSettings;
import io.leme.client.config.Endpoint;
import io.leme.client.config.EndpointPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Channels to all endpoints, and the choice of the endpoint for the next request or stream.
public final class EndpointPool implements AutoCloseable {
    static final Duration RECONNECT_ONE_INTERVAL = Duration.ofSeconds(1);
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
            int requestConnections,
            ScheduledExecutorService timer,
            LongSupplier nanoTime,
            @Nullable UserAuthentication authentication) {
        this.policy = settings.policy();
        this.factory = new ChannelFactory(settings, timer, authentication);
        List<EndpointChannel> members = new ArrayList<>();
        for (Endpoint endpoint : settings.endpoints()) {
            OpenCalls calls = new OpenCalls();
            members.add(
                    new EndpointChannel(
                            members.size(),
                            endpoint,
                            factory.isPlaintext(endpoint),
                            factory.lanes(endpoint, calls, requestConnections),
                            calls,
                            nanoTime));
        }
        this.members = List.copyOf(members);
    }

    public List<EndpointChannel> members() {
        return members;
    }

    /// @throws IllegalArgumentException if the client was not built with this endpoint
    public EndpointChannel member(Endpoint endpoint) {
        // `Objects.equals` tries `==` first, which saves a new JVM 10 ms for linking `equals`.
        return members.stream()
                .filter(candidate -> Objects.equals(candidate.endpoint(), endpoint))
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
        EndpointChannel chosen = firstReachable(start);
        int skipped = Math.floorMod(chosen.index() - start, members.size());
        if (skipped > 0) {
            // A sticky client does not go back, and the others share the skipped turns evenly.
            switch (policy) {
                case ROUND_ROBIN -> nextIndex.addAndGet(skipped);
                case STICKY -> nextIndex.compareAndSet(start, chosen.index());
            }
        }
        return chosen;
    }

    /// The endpoint for a retry after `failed`: another one, if there is one.
    public EndpointChannel after(EndpointChannel failed) {
        int next = failed.index() + 1;
        if (policy == EndpointPolicy.STICKY) {
            nextIndex.compareAndSet(failed.index(), next % members.size());
        }
        return firstReachable(next);
    }

    /// As [#after], but without an effect on where other calls go.
    public EndpointChannel following(EndpointChannel member) {
        return firstReachable(member.index() + 1);
    }

    /// The first endpoint from `start` on, in turn, that looks reachable, and an avoided one only
    /// if there is no other. If none looks reachable, the one at `start`.
    private EndpointChannel firstReachable(int start) {
        EndpointChannel avoided = null;
        for (int i = 0; i < members.size(); i++) {
            EndpointChannel member = members.get(Math.floorMod(start + i, members.size()));
            if (!member.looksReachable()) {
                member.reconnect(RECONNECT_ONE_INTERVAL);
            } else if (!member.isAvoided()) {
                return member;
            } else if (avoided == null) {
                avoided = member;
            }
        }
        if (avoided != null) {
            return avoided;
        }
        members.forEach(member -> member.reconnect(RECONNECT_ALL_INTERVAL));
        return members.get(Math.floorMod(start, members.size()));
    }

    /// Closes all channels, and waits at most 5 s for their connections to end.
    @Override
    public void close() {
        List<ManagedChannel> channels =
                members.stream().flatMap(EndpointChannel::channels).toList();
        channels.forEach(ManagedChannel::shutdownNow);
        awaitChannels(channels);
        factory.close();
    }

    private static void awaitChannels(List<ManagedChannel> channels) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
        try {
            for (ManagedChannel channel : channels) {
                long left = deadline - System.nanoTime();
                channel.awaitTermination(left, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }
}

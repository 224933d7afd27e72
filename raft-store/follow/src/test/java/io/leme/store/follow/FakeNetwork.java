package io.leme.store.follow;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.follow.FakeSource.Machine;
import io.leme.store.follow.Plot.Step;
import io.leme.store.follow.SeededScheduler.Host;
import io.leme.store.rpc.call.Statuses;
import io.leme.wire.rpc.AlarmRequest;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberListRequest;
import io.leme.wire.rpc.MemberListResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// The network between the site of one standby and a [FakeSource], with a proxy or without. A link
/// that is cut holds its messages, as TCP does, so a request may arrive long after its deadline.
final class FakeNetwork {
    static final URI PROXY_URL = URI.create("http://127.0.1.100:2379");

    final Route route;

    private final Plot plot;
    private final FakeSource etcd;
    private final Tap tap;
    private final int latencyMillis;
    private final Map<URI, Long> cutUntilMillis = new HashMap<>();
    private final Map<RangeRequest, Object> proxyCache = new HashMap<>();
    private final Set<FakeCall<?, ?>> open = new LinkedHashSet<>();

    enum Route {
        DIRECT,
        /// Picks a member for each connection.
        LOAD_BALANCER,
        /// Picks a member for each call, caches serializable reads, lists itself as the only
        /// member, and moves watches to another member without a word.
        GRPC_PROXY,
        /// Also hides the keys outside a prefix, except from snapshots and hashes.
        NAMESPACE_PROXY;

        boolean isProxy() {
            return this == GRPC_PROXY || this == NAMESPACE_PROXY;
        }
    }

    /// Sees the traffic.
    interface Tap {
        void sent(Object request);

        void arrived(Machine machine, Object request);

        /// The standby has got the response.
        void answered(FakeSource.Ensemble cluster, Object response);
    }

    FakeNetwork(Plot plot, FakeSource etcd, Route route, Tap tap) {
        this.plot = plot;
        this.etcd = etcd;
        this.route = route;
        this.tap = tap;
        this.latencyMillis = plot.pick(List.of(2, 10, 60));
    }

    void cut(URI url, long millis) {
        cutUntilMillis.merge(url, plot.millis() + millis, Math::max);
    }

    void cutAll(long millis) {
        cut(PROXY_URL, millis);
        etcd.machines.forEach(machine -> cut(machine.url, millis));
    }

    long cutMillis(URI url) {
        return Math.max(0, cutUntilMillis.getOrDefault(url, 0L) - plot.millis());
    }

    void sourceChanged() {
        List.copyOf(open).forEach(FakeCall::advance);
    }

    SourceNetwork of(Host host) {
        var ticker =
                new Deadline.Ticker() {
                    @Override
                    public long nanoTime() {
                        return plot.scheduler.nanos();
                    }
                };
        return new SourceNetwork() {
            @Override
            public Connection connect(URI endpoint) {
                return new FakeChannel(host, endpoint);
            }

            @Override
            public String metrics(URI endpoint, Duration timeout) throws IOException {
                throw new IOException("status 404");
            }

            @Override
            public Deadline deadlineAfter(Duration timeout) {
                return Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS, ticker);
            }
        };
    }

    /// Connects only once, but a grpc-proxy does so again and again.
    private final class FakeChannel extends Channel implements SourceNetwork.Connection {
        final Host host;
        final URI url;
        final boolean proxied;
        boolean closed;
        private Machine peer;
        private int peerStops;

        FakeChannel(Host host, URI url) {
            this.host = host;
            this.url = url;
            this.proxied = url.equals(PROXY_URL) && route.isProxy();
        }

        /// Null if none runs.
        Machine member() {
            if (proxied || peer == null) {
                List<Machine> running = new ArrayList<>(etcd.machines);
                running.removeIf(
                        each -> !each.up || !(url.equals(PROXY_URL) || url.equals(each.url)));
                peer = running.isEmpty() ? null : plot.pick(running);
                peerStops = peer == null ? 0 : peer.stops;
            }
            return peer != null && peer.stops == peerStops ? peer : null;
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new FakeCall<>(this, options);
        }

        @Override
        public String authority() {
            return url.getAuthority();
        }

        @Override
        public Channel channel() {
            return this;
        }

        @Override
        public void logIn() {}

        @Override
        public void close() {
            closed = true;
            for (FakeCall<?, ?> call : List.copyOf(open)) {
                if (call.channel.equals(this)) {
                    call.end(Status.UNAVAILABLE.withDescription("Channel shutdownNow invoked"));
                }
            }
        }
    }

    private final class FakeCall<Q, A> extends ClientCall<Q, A> {
        final FakeChannel channel;
        private final CallOptions options;
        private final Queue<Runnable> responses = new ArrayDeque<>();
        private Listener<A> listener;
        private Object request;
        private boolean ended;

        /// Whether the source has the request, and has not finished with it.
        private boolean pending;

        private Machine machine;
        private int machineStops;
        private long nextRevision;

        FakeCall(FakeChannel channel, CallOptions options) {
            this.channel = channel;
            this.options = options;
        }

        @Override
        public void start(Listener<A> responseListener, Metadata headers) {
            listener = responseListener;
            open.add(this);
            if (options.getDeadline() != null) {
                plot.scheduler.after(
                        Math.max(0, options.getDeadline().timeRemaining(TimeUnit.MILLISECONDS)),
                        () -> end(Status.DEADLINE_EXCEEDED));
            }
        }

        @Override
        public void sendMessage(Q message) {
            request = message;
            if (channel.closed || channel.host.isDead()) {
                end(Status.UNAVAILABLE);
                return;
            }
            tap.sent(request);
            plot.scheduler.after(
                    latency(),
                    () -> {
                        plot.reach(Step.ANY_CALL);
                        step().ifPresent(plot::reach);
                        whenConnected(this::arrive);
                    });
        }

        private Optional<Step> step() {
            return Optional.ofNullable(
                    switch (request) {
                        case WatchRequest _ -> Step.BEFORE_WATCH;
                        case HashKVRequest _ -> Step.BEFORE_HASH;
                        case SnapshotRequest _ -> Step.BEFORE_SNAPSHOT;
                        case AlarmRequest alarm ->
                                switch (alarm.getAction()) {
                                    case ACTIVATE -> Step.BEFORE_FENCE;
                                    case DEACTIVATE -> Step.BEFORE_UNFENCE;
                                    case GET, UNRECOGNIZED -> null;
                                };
                        default -> null;
                    });
        }

        private int latency() {
            return 1 + plot.random.nextInt(latencyMillis);
        }

        private void whenConnected(Runnable delivery) {
            long cut = cutMillis(channel.url);
            if (cut > 0) {
                plot.scheduler.after(cut + latency(), () -> whenConnected(delivery));
            } else {
                delivery.run();
            }
        }

        private void arrive() {
            pending = !ended || (request instanceof AlarmRequest && plot.oneIn(2));
            advance();
        }

        /// Does what the state of the source allows.
        void advance() {
            if (!pending || !findMachine()) {
                return;
            }
            if (request instanceof WatchRequest && !machine.hasLeader()) {
                finish(Statuses.of(StoreError.NO_LEADER));
            } else if (nextRevision > 0) {
                sendEvents();
            } else if (machine.hasLeader()
                    || machine.learner
                    || !FakeSourceService.needsLeader(request)) {
                serve();
            }
        }

        private boolean findMachine() {
            if (machine != null && machine.stops == machineStops) {
                return true;
            }
            if (machine != null && !channel.proxied) {
                finish(Status.UNAVAILABLE.withDescription("Network closed for unknown reason"));
                return false;
            }
            machine = channel.member();
            if (machine != null) {
                machineStops = machine.stops;
            } else if (!channel.proxied) {
                finish(Status.UNAVAILABLE.withCause(new ConnectException("Connection refused")));
            }
            return machine != null;
        }

        private FakeSourceService service() {
            boolean hides = channel.proxied && route == Route.NAMESPACE_PROXY;
            return new FakeSourceService(etcd, machine, hides ? FakeSource.NAMESPACE : "");
        }

        private void serve() {
            pending = false;
            try {
                if (!machine.learner) {
                    tap.arrived(machine, request);
                }
                respond(channel.proxied ? answerOfProxy() : service().answer(request));
            } catch (StoreErrorException refused) {
                finish(Statuses.of(refused.error()));
                return;
            } catch (StatusRuntimeException refused) {
                finish(refused.getStatus());
                return;
            }
            if (request instanceof WatchRequest watch) {
                long start = watch.getCreateRequest().getStartRevision();
                nextRevision = start > 0 ? start : machine.data().head.number + 1;
                pending = true;
                sendEvents();
                return;
            }
            finish(Status.OK);
            if (request instanceof SnapshotRequest) {
                plot.scheduler.after(0, () -> plot.reach(Step.AFTER_SNAPSHOT));
            } else if (step().equals(Optional.of(Step.BEFORE_FENCE))) {
                plot.scheduler.after(0, () -> plot.reach(Step.AFTER_FENCE));
            }
        }

        private Object answerOfProxy() {
            if (request instanceof MemberListRequest) {
                return MemberListResponse.newBuilder()
                        .addMembers(
                                Member.newBuilder()
                                        .setName("proxy")
                                        .addClientURLs(PROXY_URL.getAuthority()))
                        .build();
            }
            if (request instanceof RangeRequest range) {
                RangeRequest key = range.toBuilder().setSerializable(true).build();
                if (!range.getSerializable() || !proxyCache.containsKey(key)) {
                    proxyCache.put(key, service().answer(range));
                }
                return proxyCache.get(key);
            }
            return service().answer(request);
        }

        private void sendEvents() {
            if (nextRevision <= machine.data().head.number) {
                WatchResponse response = service().eventsSince(nextRevision);
                nextRevision = machine.data().head.number + 1;
                pending = !response.getCanceled();
                if (response.getCanceled() || response.getEventsCount() > 0) {
                    respond(response);
                }
            }
        }

        @SuppressWarnings("unchecked") // Each type of request has one type of response.
        private void respond(Object response) {
            trace(response);
            FakeSource.Ensemble cluster = machine.cluster;
            transmit(() -> {
                tap.answered(cluster, response);
                call(() -> listener.onMessage((A) response));
            });
        }

        private void finish(Status status) {
            pending = false;
            transmit(() -> end(status));
        }

        /// Keeps the order, and what is sent at once arrives at once.
        private void transmit(Runnable delivery) {
            responses.add(delivery);
            if (responses.size() == 1) {
                plot.scheduler.after(
                        latency(), () -> whenConnected(() -> channel.host.run(this::deliver)));
            }
        }

        private void deliver() {
            while (!ended && !responses.isEmpty() && !channel.host.isDead()) {
                responses.remove().run();
            }
        }

        void end(Status status) {
            if (!ended) {
                ended = true;
                open.remove(this);
                if (!status.isOk()) {
                    trace(status.getCode() + " " + status.getDescription());
                }
                call(() -> listener.onClose(status, new Metadata()));
            }
        }

        private void call(Runnable callback) {
            Objects.<Executor>requireNonNullElse(options.getExecutor(), Runnable::run)
                    .execute(callback);
        }

        private void trace(Object outcome) {
            if (Plot.TRACED) {
                String line =
                        "%s > %s %s %s: %s"
                                .formatted(
                                        channel.host.name,
                                        machine == null ? channel.url : machine,
                                        request.getClass().getSimpleName(),
                                        request,
                                        outcome);
                plot.tell("%.300s".formatted(line.replaceAll("\\s+", " ")));
            }
        }

        @Override
        public void cancel(String message, Throwable cause) {
            end(Status.CANCELLED.withDescription(message).withCause(cause));
        }

        @Override
        public void request(int messages) {}

        @Override
        public void halfClose() {}
    }
}

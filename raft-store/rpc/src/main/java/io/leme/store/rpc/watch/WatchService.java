package io.leme.store.rpc.watch;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.leme.common.top.TrafficMeter;
import io.leme.store.base.BytePool;
import io.leme.store.base.StoreBudget;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.ServiceDefinitions;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.http2.MessageStreamInterceptor;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.watch.WatchHub;
import io.leme.store.watch.WatchMessage;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// etcd's Watch service. It is bound by hand, because its responses are not built by generated
/// code.
public final class WatchService implements BindableService {
    private final WatchHub hub;
    private final CallerAuthenticator callers;
    private final WatchResponseMarshaller frames;
    private final OpenStreams streams;
    private final ProgressTimer timer;
    private final TrafficMeter meter;
    private final BytePool decoded = new BytePool(StoreBudget.ofHeap().watchQueueBytes());

    /// Runs the progress check of each stream every `interval` plus up to a tenth, so that streams
    /// that were opened together are not woken together.
    public record ProgressTimer(
            Duration interval, RandomGenerator random, ScheduledExecutorService timers) {
        ScheduledFuture<?> start(Runnable tick) {
            long millis = interval.toMillis();
            long period = millis + random.nextLong(millis / 10 + 1);
            return timers.scheduleAtFixedRate(tick, period, period, TimeUnit.MILLISECONDS);
        }
    }

    public WatchService(
            WatchHub hub,
            CallerAuthenticator callers,
            ResponseHeaderFactory headers,
            OpenStreams streams,
            ProgressTimer timer,
            TrafficMeter meter) {
        this.hub = hub;
        this.callers = callers;
        this.frames = new WatchResponseMarshaller(headers);
        this.streams = streams;
        this.timer = timer;
        this.meter = meter;
    }

    @Override
    public ServerServiceDefinition bindService() {
        var generated = WatchGrpc.getWatchMethod();
        MethodDescriptor<WatchRequest, WatchMessage> method =
                generated.toBuilder(generated.getRequestMarshaller(), frames)
                        .setSchemaDescriptor(generated.getSchemaDescriptor())
                        .build();
        return ServiceDefinitions.of(
                WatchGrpc.getServiceDescriptor(),
                List.of(ServerMethodDefinition.create(method, this::open)));
    }

    private ServerCall.Listener<WatchRequest> open(
            ServerCall<WatchRequest, WatchMessage> call, Metadata metadata) {
        WatchWriter writer =
                MessageStreamInterceptor.current()
                        .<WatchWriter>map(stream -> new Http2WatchWriter(call, stream, frames))
                        .orElseGet(() -> new GrpcWatchWriter(call, decoded, timer.timers()));
        var traffic = new WatchTraffic(meter, new CallOrigin(call, metadata, callers));
        ServerWatchStream opened =
                new ServerWatchStream(
                        call, writer, hub, callers, timer, traffic, streams::staleness);
        streams.add(opened);
        return opened;
    }

    /// Sends watch messages one by one through gRPC, for in-process calls. Each gets its own
    /// objects for the events, so a message with many reserves memory, or ends the stream. The
    /// reservation lasts until the client asks for more, or has had time to convert the message.
    private static final class GrpcWatchWriter implements WatchWriter {
        private static final int MANY_EVENTS = 1000;
        private static final int EVENT_BYTES = 200;

        private final ServerCall<?, WatchMessage> call;
        private final BytePool memory;
        private final ScheduledExecutorService timers;
        private Runnable broken = () -> {};
        private volatile BytePool.@Nullable Claim unread;
        private boolean headersSent;
        private boolean refused;

        GrpcWatchWriter(
                ServerCall<?, WatchMessage> call,
                BytePool memory,
                ScheduledExecutorService timers) {
            this.call = call;
            this.memory = memory;
            this.timers = timers;
        }

        /// gRPC notifies the call's listener itself when the client is ready and when the call
        /// ends.
        @Override
        public void start(Runnable ready, Runnable broken) {
            this.broken = broken;
            call.setOnReadyThreshold(READY_BYTES);
        }

        @Override
        public boolean isReady() {
            return call.isReady();
        }

        @Override
        public void send(WatchMessage message) {
            if (refused || !reserve(message)) {
                refused = true;
                broken.run();
                return;
            }
            if (!headersSent) {
                headersSent = true;
                call.sendHeaders(new Metadata());
            }
            call.sendMessage(message);
            if (unread != null && call.isReady()) {
                taken();
            }
        }

        private boolean reserve(WatchMessage message) {
            if (!(message instanceof WatchMessage.Events events)
                    || events.batch().fields().size() <= MANY_EVENTS) {
                return true;
            }
            BytePool.Claim claim = memory.newShare().newClaim();
            if (!claim.tryGrow(
                    events.batch().bytes() + (long) EVENT_BYTES * events.batch().fields().size())) {
                return false;
            }
            unread = claim;
            var _ =
                    timers.schedule(
                            claim::close,
                            ResponseMemory.PATIENCE.toMillis(),
                            TimeUnit.MILLISECONDS);
            return true;
        }

        @Override
        public void taken() {
            BytePool.Claim claim = unread;
            if (claim != null) {
                claim.close();
            }
        }

        @Override
        public void flush() {}

        @Override
        public void end(Status status) {
            call.close(status, new Metadata());
        }
    }
}

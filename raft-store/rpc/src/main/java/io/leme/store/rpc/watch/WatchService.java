package io.leme.store.rpc.watch;

import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.leme.common.top.TrafficMeter;
import io.leme.store.rpc.call.OpenStreams;
import io.leme.store.rpc.call.ServiceDefinitions;
import io.leme.store.rpc.convert.ResponseHeaderFactory;
import io.leme.store.rpc.http2.MessageStreamInterceptor;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.service.CallerAuthenticator;
import io.leme.store.watch.WatchHub;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// etcd's Watch service. It is bound by hand, because its responses are not built by generated
/// code.
public final class WatchService implements BindableService {
    private final WatchHub hub;
    private final CallerAuthenticator callers;
    private final WatchResponseMarshaller frames;
    private final LongSupplier term;
    private final OpenStreams streams;
    private final ProgressTimer timer;
    private final TrafficMeter meter;
    private final ResponseMemory memory;

    /// Runs the progress check of each stream every `interval` plus up to a tenth, so that streams
    /// that were opened together are not woken together.
    public record ProgressTimer(
            Duration interval, RandomGenerator random, ScheduledExecutorService timers) {
        /// Tenants may read only the last minutes of the history, so they need progress sooner.
        private static final long MAX_RELAYED_MILLIS = 60_000;

        ScheduledFuture<?> start(Runnable tick, boolean relayed) {
            long millis =
                    Math.min(interval.toMillis(), relayed ? MAX_RELAYED_MILLIS : Long.MAX_VALUE);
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
            TrafficMeter meter,
            ResponseMemory memory) {
        this.hub = hub;
        this.callers = callers;
        this.term = headers::term;
        this.frames = new WatchResponseMarshaller(at -> headers.at(at).toByteString(), term);
        this.streams = streams;
        this.timer = timer;
        this.meter = meter;
        this.memory = memory;
    }

    @Override
    public ServerServiceDefinition bindService() {
        var generated = WatchGrpc.getWatchMethod();
        MethodDescriptor<WatchRequest, InputStream> method =
                generated.toBuilder(generated.getRequestMarshaller(), new Encoded())
                        .setSchemaDescriptor(generated.getSchemaDescriptor())
                        .build();
        return ServiceDefinitions.of(
                WatchGrpc.getServiceDescriptor(),
                List.of(ServerMethodDefinition.create(method, this::open)));
    }

    private ServerCall.Listener<WatchRequest> open(
            ServerCall<WatchRequest, InputStream> call, Metadata metadata) {
        Optional<RelayedSpace> relayed = RelayedSpace.of(metadata, hub);
        WatchResponseMarshaller own = relayed.map(each -> each.frames(term)).orElse(frames);
        WatchWriter writer =
                MessageStreamInterceptor.current()
                        .<WatchWriter>map(stream ->
                                new Http2WatchWriter(call, stream, own, relayed.isPresent()))
                        .orElseGet(() ->
                                new GrpcWatchWriter(
                                        call, own, relayed.isPresent(), memory, timer.timers()));
        var traffic = new WatchTraffic(meter, new CallOrigin(call, metadata, callers));
        ServerWatchStream opened =
                new ServerWatchStream(
                        call, relayed, writer, hub, callers, timer, traffic, streams::staleness);
        streams.add(opened);
        return opened;
    }

    /// Each stream encodes its responses itself, because their headers may be a gateway's.
    private static final class Encoded implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream response) {
            return response;
        }

        @Override
        public InputStream parse(InputStream response) {
            return response;
        }
    }
}

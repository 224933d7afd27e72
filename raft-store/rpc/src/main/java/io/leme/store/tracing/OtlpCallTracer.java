package io.leme.store.tracing;

import io.leme.store.base.Ticker;
import io.leme.store.config.MemberSettings.Tracing;
import io.leme.store.telemetry.CallStages.Stage;
import io.leme.store.telemetry.CallTracer;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends calls as spans to an OpenTelemetry collector, in batches and in the background. At most
/// [#MOST_WAITING] spans are queued. While the collector is unavailable or slow, further spans are
/// dropped, and no call waits.
public final class OtlpCallTracer implements CallTracer {
    private static final int MOST_WAITING = 2048;
    private static final Duration BATCH_PAUSE = Duration.ofSeconds(1);
    private static final Duration PATIENCE_AT_CLOSE = Duration.ofSeconds(1);
    private static final double MILLION = 1e6;

    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system");
    private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("rpc.service");
    private static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
    private static final AttributeKey<Long> CODE = AttributeKey.longKey("rpc.grpc.status_code");

    /// The gRPC status codes that are errors of the server by OpenTelemetry's convention: UNKNOWN,
    /// DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE, DATA_LOSS.
    private static final Set<Integer> OWN_ERRORS = Set.of(2, 4, 12, 13, 14, 15);

    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final Supplier<WallClock> now;

    /// @param ticker the one that times the stages of calls
    public OtlpCallTracer(Tracing settings, Ticker ticker, InstantSource clock) {
        this.now = () -> new WallClock(clock.instant(), ticker.nanos());
        this.provider =
                SdkTracerProvider.builder()
                        .setResource(resource(settings))
                        .setSampler(Sampler.parentBased(sampler(settings.samplesPerMillion())))
                        .addSpanProcessor(
                                BatchSpanProcessor.builder(
                                                OtlpGrpcSpanExporter.builder()
                                                        .setEndpoint("http://" + settings.address())
                                                        .build())
                                        .setMaxQueueSize(MOST_WAITING)
                                        .setScheduleDelay(BATCH_PAUSE)
                                        .build())
                        .build();
        this.tracer = provider.get("io.leme.store");
    }

    /// For calls without a trace of the client. A rate of 0 samples none, as in etcd.
    private static Sampler sampler(int perMillion) {
        return perMillion == 0
                ? Sampler.alwaysOff()
                : Sampler.traceIdRatioBased(perMillion / MILLION);
    }

    private static Resource resource(Tracing settings) {
        AttributesBuilder names =
                Attributes.builder()
                        .put(AttributeKey.stringKey("service.name"), settings.serviceName());
        settings.instanceId()
                .ifPresent(id -> names.put(AttributeKey.stringKey("service.instance.id"), id));
        return Resource.getDefault().merge(Resource.create(names.build()));
    }

    @Override
    public Optional<Trace> start(String method, @Nullable String parent, @Nullable String state) {
        int slash = method.indexOf('/');
        Span span =
                tracer.spanBuilder(method)
                        .setParent(parent == null ? Context.root() : context(parent, state))
                        .setSpanKind(SpanKind.SERVER)
                        .setAttribute(SYSTEM, "grpc")
                        .setAttribute(SERVICE, method.substring(0, slash))
                        .setAttribute(METHOD, method.substring(slash + 1))
                        .startSpan();
        return span.getSpanContext().isSampled()
                ? Optional.of(new SpanOfCall(tracer, span, now))
                : Optional.empty();
    }

    private static Context context(String parent, @Nullable String state) {
        var headers = Map.of("traceparent", parent, "tracestate", state == null ? "" : state);
        return W3CTraceContextPropagator.getInstance()
                .extract(Context.root(), headers, new HeaderGetter());
    }

    @Override
    public void close() {
        var _ = provider.shutdown().join(PATIENCE_AT_CLOSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// A sampled call.
    private record SpanOfCall(Tracer tracer, Span span, Supplier<WallClock> now) implements Trace {
        @Override
        public void end(int code, List<Stage> stages) {
            WallClock clock = now.get();
            Context call = Context.root().with(span);
            for (Stage stage : stages) {
                tracer.spanBuilder(stage.name())
                        .setParent(call)
                        .setStartTimestamp(clock.at(stage.beganNanos()))
                        .startSpan()
                        .end(clock.at(stage.endedNanos()));
            }
            span.setAttribute(CODE, code);
            if (OWN_ERRORS.contains(code)) {
                span.setStatus(StatusCode.ERROR);
            }
            span.end();
        }
    }

    /// Converts monotonic times to wall-clock times, by one moment that is known in both.
    record WallClock(Instant moment, long momentNanos) {

        Instant at(long nanos) {
            return moment.minus(Duration.ofNanos(momentNanos - nanos));
        }
    }

    private static final class HeaderGetter implements TextMapGetter<Map<String, String>> {
        @Override
        public Iterable<String> keys(Map<String, String> headers) {
            return headers.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> headers, String name) {
            return headers == null ? null : headers.get(name);
        }
    }
}

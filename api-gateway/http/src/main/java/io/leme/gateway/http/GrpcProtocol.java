package io.leme.gateway.http;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the HTTP layer has to know about gRPC, which is HTTP/2 with a status in the trailers.
public final class GrpcProtocol {
    public static final String CONTENT_TYPE = "application/grpc";

    /// These two fields of a complete reply are sent as its trailers.
    public static final String STATUS = "grpc-status";

    public static final String MESSAGE = "grpc-message";

    public static final String TIMEOUT = "grpc-timeout";

    /// What [#timeoutAfter] returns when the deadline has passed.
    public static final String NO_TIME = "0m";

    /// The service of health checks, which anybody may call.
    public static final String HEALTH = "/grpc.health.v1.Health/";

    private static final long MAX_TIMEOUT = 99_999_999;
    private static final Pattern DURATION = Pattern.compile("([0-9]{1,8})([HMSmun])");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of(
                    "H", ChronoUnit.HOURS,
                    "M", ChronoUnit.MINUTES,
                    "S", ChronoUnit.SECONDS,
                    "m", ChronoUnit.MILLIS,
                    "u", ChronoUnit.MICROS,
                    "n", ChronoUnit.NANOS);

    private GrpcProtocol() {}

    /// The call's `grpc-timeout`; empty if it has none.
    public static Optional<Duration> timeout(Request request) {
        String field = request.header(TIMEOUT);
        return field.isEmpty() ? Optional.empty() : timeout(field);
    }

    /// The value of [#TIMEOUT] when so much of its time has passed, up to a day. An invalid one
    /// stays.
    public static String timeoutAfter(CharSequence value, long passedNanos) {
        return timeout(value)
                .map(whole ->
                        Math.clamp(whole.minusNanos(passedNanos).toMillis(), 0, MAX_TIMEOUT) + "m")
                .orElse(value.toString());
    }

    /// @return empty if the value is invalid
    private static Optional<Duration> timeout(CharSequence value) {
        Matcher field = DURATION.matcher(value);
        return field.matches()
                ? Optional.ofNullable(UNITS.get(field.group(2)))
                        .map(unit -> Duration.of(Long.parseLong(field.group(1)), unit))
                : Optional.empty();
    }

    /// gRPC-Web is another protocol, and does not count.
    public static boolean isContentType(String type) {
        return type.equals(CONTENT_TYPE) || type.equals(CONTENT_TYPE + "+proto");
    }

    public static boolean isTrailer(HttpField field) {
        return field.name().equals(STATUS) || field.name().equals(MESSAGE);
    }

    /// Whether a POST only reads keys, in gRPC or in JSON.
    public static boolean isRange(String path) {
        return path.startsWith("/etcdserverpb.KV/Range") || path.endsWith("/kv/range");
    }

    /// Whether a method of etcd answers with any number of messages.
    public static boolean isStreaming(String path) {
        return path.endsWith("/Watch")
                || path.endsWith("/LeaseKeepAlive")
                || path.endsWith("/Observe");
    }

    /// Whether a path of etcd's JSON API answers with a stream.
    public static boolean isJsonStreaming(String path) {
        return path.startsWith("/v3")
                && (path.endsWith("/watch")
                        || path.endsWith("/keepalive")
                        || path.endsWith("/observe"));
    }
}

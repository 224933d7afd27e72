package io.leme.test.fault;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A kind of failure and the requests that it applies to. Each method returns a new value.
///
/// ```java
/// faults.inject(Fault.conflict().on(Verb.UPDATE).kind("ConfigMap").times(2));
/// ```
///
/// Unless it is narrowed, a fault hits every request of its user that it can apply to.
public final class Fault {
    /// What a request does, as in the rules of RBAC.
    public enum Verb {
        GET,
        LIST,
        WATCH,
        CREATE,
        UPDATE,
        PATCH,
        DELETE,
        DELETECOLLECTION
    }

    private final Map<String, Object> settings;
    private final Map<String, Object> match;

    private Fault(Map<String, Object> settings, Map<String, Object> match) {
        this.settings = settings;
        this.match = match;
    }

    /// A write that names a resource version is refused with 409, as if somebody had changed the
    /// object.
    public static Fault conflict() {
        return of("Conflict");
    }

    /// A request is refused with 429, and the client is told to retry after a second.
    public static Fault tooManyRequests() {
        return of("TooManyRequests");
    }

    /// A request is refused with 500.
    public static Fault internalError() {
        return of("InternalError");
    }

    /// A request is served late.
    public static Fault delay(Duration length) {
        return of("Delay").lasting(length);
    }

    /// A write is stored, and answered with 504.
    public static Fault timeoutAfterWrite() {
        return of("TimeoutAfterWrite");
    }

    /// A get or list lacks the last change that it would show. Unlike chaos, this hits consistent
    /// reads too.
    public static Fault staleRead() {
        return of("StaleRead");
    }

    /// The events of a watch arrive late.
    public static Fault watchLag(Duration length) {
        return of("WatchLag").lasting(length);
    }

    /// A watch ends in place of an event. The client can resume it.
    public static Fault watchBreak() {
        return of("WatchBreak");
    }

    /// A watch ends with 410 in place of an event. The client has to list again.
    public static Fault watchExpired() {
        return of("WatchExpired");
    }

    /// Another holder takes the Lease that the client renews, and keeps it for this long.
    public static Fault lostLease(Duration length) {
        return of("LostLease").lasting(length);
    }

    /// A mix of faults, with only such behaviour as Kubernetes allows. The same seed gives the same
    /// requests the same faults.
    public static Fault chaos(long seed) {
        return of("Chaos").seed(seed);
    }

    /// Only requests with these verbs.
    public Fault on(Verb... verbs) {
        return matching(
                "verbs",
                Arrays.stream(verbs)
                        .map(verb -> verb.name().toLowerCase(Locale.ROOT))
                        .toArray(String[]::new));
    }

    /// Only these kinds, such as `ConfigMap`, or resources, such as `configmaps`.
    public Fault kind(String... kinds) {
        return matching("kinds", kinds);
    }

    /// Only these API groups. The core group is the empty string.
    public Fault apiGroup(String... groups) {
        return matching("apiGroups", groups);
    }

    /// Only these subresources, such as `status`. The object itself is the empty string.
    public Fault subresource(String... subresources) {
        return matching("subresources", subresources);
    }

    /// Only these namespaces.
    public Fault namespace(String... namespaces) {
        return matching("namespaces", namespaces);
    }

    /// Only objects with these names.
    public Fault name(String... names) {
        return matching("names", names);
    }

    /// At most this often.
    public Fault times(int count) {
        return with("count", count);
    }

    /// Only this share of the requests, from 0 to 1. The [#seed] decides which.
    public Fault probability(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("the probability is not from 0 to 1: " + share);
        }
        return with("probability", share);
    }

    /// Sets the seed that decides which requests [#probability] picks. The default is 0.
    public Fault seed(long seed) {
        return with("seed", seed);
    }

    /// Sets the `duration` of the rule, whose meaning depends on the fault.
    public Fault lasting(Duration length) {
        return with("duration", length.toNanos() + "ns");
    }

    /// The `spec` of a `FaultRule` that gives a user this fault.
    public Map<String, Object> spec(String user) {
        return plus(settings, "match", plus(match, "users", List.of(user)));
    }

    @Override
    public String toString() {
        return plus(settings, "match", match).toString();
    }

    private static Fault of(String type) {
        return new Fault(Map.of("fault", type), Map.of());
    }

    private Fault with(String field, Object value) {
        return new Fault(plus(settings, field, value), match);
    }

    /// The server takes an empty list for "any", which is not what a caller without values means.
    private Fault matching(String field, String[] values) {
        if (values.length == 0) {
            throw new IllegalArgumentException("no " + field + " are given");
        }
        return new Fault(settings, plus(match, field, List.of(values)));
    }

    private static Map<String, Object> plus(Map<String, Object> map, String key, Object value) {
        Map<String, Object> more = new LinkedHashMap<>(map);
        more.put(key, value);
        return more;
    }
}

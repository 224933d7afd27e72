package io.leme.machinery.audit;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The annotations of the audit events of one request. Thread-safe: take [#current] on the thread
/// of the request, and pass it to other threads that work for the request.
public final class AuditAnnotations {
    private static final AuditAnnotations DISCARDED = new AuditAnnotations(AuditLevel.NONE);
    private static final ScopedValue<AuditAnnotations> CURRENT = ScopedValue.newInstance();

    private final Map<String, String> values = new TreeMap<>();
    private volatile AuditLevel level;

    /// @param level [AuditLevel#METADATA] if the policy has yet to be asked
    public AuditAnnotations(AuditLevel level) {
        this.level = level;
    }

    /// The annotations of the request that this thread handles. If there is none, or it is not
    /// audited, they discard what is added.
    public static AuditAnnotations current() {
        return CURRENT.orElse(DISCARDED);
    }

    /// Does the work with these annotations as the [#current] ones.
    public <T> T around(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    /// Whether anything is recorded. Ask before building a costly value.
    public boolean isEnabled() {
        return level != AuditLevel.NONE;
    }

    /// The level of the request. It is [AuditLevel#METADATA] until the caller is authenticated,
    /// because the policy depends on the user.
    public AuditLevel level() {
        return level;
    }

    /// Sets the level that the policy has chosen.
    public void setLevel(AuditLevel chosen) {
        if (isEnabled()) {
            level = chosen;
        }
    }

    /// Adds an annotation. As in Kubernetes, the first value of a key stays.
    public void add(String key, String value) {
        if (isEnabled()) {
            synchronized (values) {
                values.putIfAbsent(key, value);
            }
        }
    }

    /// A copy, in the order of the keys.
    public Map<String, String> toMap() {
        synchronized (values) {
            return new TreeMap<>(values);
        }
    }
}

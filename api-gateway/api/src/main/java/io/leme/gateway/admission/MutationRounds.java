package io.leme.gateway.admission;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The rounds in which the plugins change the object of one request. There is a second round if a
/// webhook or a policy has changed the object, so that the other plugins see the result, as when a
/// webhook adds a container that needs the default limits of its namespace.
///
/// Confined to the thread of the request.
public final class MutationRounds {
    private boolean wanted;
    private boolean second;
    private @Nullable Map<AdmissionPlugin, Reinvocations<?>> reinvocations;

    /// Whether the plugins run for the second time.
    public boolean isSecond() {
        return second;
    }

    /// Asks for a second round. There is never a third one.
    public void requestSecond() {
        wanted = true;
    }

    /// The webhooks or policies of a plugin that were called so far.
    ///
    /// @param <T> the same type for all calls of a plugin
    @SuppressWarnings("unchecked") // Each plugin has its own, and names one type.
    public <T> Reinvocations<T> reinvocations(AdmissionPlugin plugin) {
        Map<AdmissionPlugin, Reinvocations<?>> known = reinvocations;
        if (known == null) {
            known = new HashMap<>();
            reinvocations = known;
        }
        return (Reinvocations<T>) known.computeIfAbsent(plugin, _ -> new Reinvocations<T>());
    }

    /// Begins the second round if it was asked for.
    boolean beginSecond() {
        second = wanted;
        return second;
    }
}

package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Which webhooks or policies see an object again, because others have changed it after them. In
/// the second round only those are called that were called in the first and have the
/// `reinvocationPolicy` `IfNeeded`.
///
/// Confined to the thread of a request.
///
/// @param <T> a webhook or a policy
public final class Reinvocations<T> {
    private final Set<T> called = new HashSet<>();
    private final Set<T> outdated = new HashSet<>();
    private @Nullable ObjectNode output;

    /// Begins a round.
    ///
    /// @param object null for deletions
    public void begin(MutationRounds rounds, @Nullable ObjectNode object) {
        if (rounds.isSecond() && object != null && !object.equals(output)) {
            outdateCalled();
        }
    }

    public boolean skips(MutationRounds rounds, T each) {
        return rounds.isSecond() && !outdated.contains(each);
    }

    /// Notes that one was called.
    ///
    /// @param changed whether it has changed the object
    /// @param ifNeeded whether it wants to see later changes
    public void called(MutationRounds rounds, T each, boolean changed, boolean ifNeeded) {
        if (changed) {
            changed(rounds);
        }
        if (ifNeeded) {
            called.add(each);
        }
    }

    /// Notes that the object has changed after all that were called so far.
    public void changed(MutationRounds rounds) {
        outdateCalled();
        rounds.requestSecond();
    }

    private void outdateCalled() {
        outdated.addAll(called);
        called.clear();
    }

    /// Ends a round.
    public void end(@Nullable ObjectNode object) {
        output = object == null ? null : object.deepCopy();
    }
}

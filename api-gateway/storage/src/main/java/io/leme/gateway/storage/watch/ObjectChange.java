package io.leme.gateway.storage.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.WatchSignal.ChangeType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A change of one object, shared by all watches of its type.
///
/// At least one of the two states is present. The signals for watches are created once and shared,
/// except when threads race, so that an event is encoded once for any number of watches.
public final class ObjectChange {
    /// The change itself, its signal, its entry in the history, and an object without its text.
    private static final long OVERHEAD_BYTES = 500;

    private final NamespacedName name;
    private final @Nullable ApiObject before;
    private final @Nullable ApiObject after;
    private final long revision;

    /// Weak, because it is a whole text that no budget counts. Written without a lock, because
    /// concurrent threads create equal values.
    private volatile @Nullable WeakReference<ApiObject> deletedState;

    /// The signal that the last watch received, which is usually the right one for the next watch
    /// too; written without a lock.
    private volatile WatchSignal.@Nullable Changed lastSignal;

    /// @param before state before the change; null if there was none or it is unknown
    /// @param after state after the change; null for a deletion
    /// @param revision of the change
    public ObjectChange(
            NamespacedName name,
            @Nullable ApiObject before,
            @Nullable ApiObject after,
            long revision) {
        this.name = name;
        this.before = before;
        this.after = after;
        this.revision = revision;
    }

    public NamespacedName name() {
        return name;
    }

    public long revision() {
        return revision;
    }

    /// The memory of this change in a history. Each of its states is shared with the cache or with
    /// another change of the object, so only the larger one counts.
    long bytes() {
        return OVERHEAD_BYTES + Math.max(heldBytes(before), heldBytes(after));
    }

    /// The memory of this change if it shares no state.
    long unsharedBytes() {
        return OVERHEAD_BYTES + heldBytes(before) + heldBytes(after);
    }

    private static long heldBytes(@Nullable ApiObject state) {
        return state == null ? 0 : state.heldBytes();
    }

    @Nullable ApiObject before() {
        return before;
    }

    /// Null for a deletion.
    public @Nullable ApiObject after() {
        return after;
    }

    /// The signal for a watch with this selection: DELETED with the last matching state when the
    /// object leaves the selection, ADDED when it enters. Empty when the change concerns no
    /// matching object.
    public Optional<WatchSignal> signalFor(
            SelectionPredicate selection, BiFunction<ObjectNode, String, String> fields) {
        return Optional.ofNullable(typeFor(selection, fields)).map(this::signal);
    }

    /// The type of [#signalFor], or null.
    @Nullable ChangeType typeFor(
            SelectionPredicate selection, BiFunction<ObjectNode, String, String> fields) {
        if (after != null
                && after.readError() != null
                && selection.onUnreadable() == OnUnreadable.FAIL) {
            return null;
        }
        boolean matched = before != null && !isFirstReadable() && selection.matches(before, fields);
        if (after != null && selection.matches(after, fields)) {
            return matched ? ChangeType.MODIFIED : ChangeType.ADDED;
        }
        return matched ? ChangeType.DELETED : null;
    }

    /// Whether the change replaces a placeholder that has nothing but a name.
    private boolean isFirstReadable() {
        return before != null
                && after != null
                && before.readError() != null
                && before.meta().uid().isEmpty();
    }

    private WatchSignal signal(ChangeType type) {
        if (after == null || type == ChangeType.DELETED) {
            return new WatchSignal.Changed(type, lastState());
        }
        WatchSignal.Changed known = lastSignal;
        if (known == null || known.type() != type) {
            known =
                    new WatchSignal.Changed(
                            type, after, type == ChangeType.MODIFIED ? before : null);
            lastSignal = known;
        }
        return known;
    }

    /// The state before, with the revision of this change.
    private ApiObject lastState() {
        WeakReference<ApiObject> weak = deletedState;
        ApiObject known = weak == null ? null : weak.get();
        if (known == null) {
            if (before == null) {
                throw new IllegalStateException("no state before the change of " + name);
            }
            known = before.at(revision);
            deletedState = new WeakReference<>(known);
        }
        return known;
    }
}

package io.leme.controllers.informer;

import io.leme.machinery.apiclient.KubeObject;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A change that an informer has seen. An object that was replaced by another of its name is
/// reported as deleted, and the other as added.
public sealed interface InformerEvent {
    /// The new state, or the last one of a deleted object.
    KubeObject object();

    /// The states before and after the change, as far as they exist.
    default List<KubeObject> states() {
        return this instanceof Updated(KubeObject before, KubeObject after)
                ? List.of(before, after)
                : List.of(object());
    }

    /// True unless this is an update that leaves the property as it was.
    default boolean affects(Function<KubeObject, ? extends @Nullable Object> property) {
        return !(this instanceof Updated(KubeObject before, KubeObject after))
                || !Objects.equals(property.apply(before), property.apply(after));
    }

    default boolean anyState(Predicate<KubeObject> condition) {
        return states().stream().anyMatch(condition);
    }

    /// A new object, or one that existed when the listener was added.
    record Added(KubeObject object) implements InformerEvent {}

    /// A changed object.
    record Updated(KubeObject before, KubeObject object) implements InformerEvent {}

    /// An object that is gone.
    record Deleted(KubeObject object) implements InformerEvent {}
}

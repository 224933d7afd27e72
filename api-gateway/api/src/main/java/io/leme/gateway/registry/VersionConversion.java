package io.leme.gateway.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Converts objects between the version in which a kind is stored and a served version.
public interface VersionConversion {
    /// The served version is the stored one.
    VersionConversion NONE = new VersionConversion() {};

    /// @param stored not to be changed
    default ApiObject toServed(ApiObject stored) {
        return stored;
    }

    /// Converts several objects at once; keeps their order.
    ///
    /// @param stored not to be changed
    default List<ApiObject> allToServed(List<ApiObject> stored) {
        return equals(NONE) ? stored : ConvertedObjects.of(stored, this::toServed);
    }

    /// Converts a tree that is not stored yet; it keeps its resourceVersion.
    ///
    /// @param stored owned by this method from now on
    default ObjectNode treeToServed(ObjectNode stored) {
        if (equals(NONE)) {
            return stored;
        }
        String version = ObjectMeta.of(stored).resourceVersion();
        ObjectNode served = toServed(ApiObject.own(stored, 0)).copy();
        ObjectMeta.of(served).set("resourceVersion", version);
        return served;
    }

    /// @param served owned by this method from now on
    default ObjectNode toStored(ObjectNode served) {
        return served;
    }

    /// The kind as which objects are stored.
    ///
    /// @param own the kind of the resource's strategy
    default GroupVersionKind storedKind(GroupVersionKind own) {
        return own;
    }

    /// Whether [#toServed(ApiObject)] may block, because it calls a webhook.
    default boolean mayBlock() {
        return false;
    }

    /// Converts the objects of a watch.
    default ObjectWatch toServed(ObjectWatch stored) {
        return stored;
    }

    /// A conversion of trees; both functions may change their argument.
    record OfTrees(UnaryOperator<ObjectNode> served, UnaryOperator<ObjectNode> stored)
            implements VersionConversion {
        @Override
        public ApiObject toServed(ApiObject object) {
            return ApiObject.own(served.apply(object.copy()), object.resourceVersion());
        }

        @Override
        public ObjectNode toStored(ObjectNode object) {
            return stored.apply(object);
        }

        @Override
        public ObjectWatch toServed(ObjectWatch watch) {
            return new ConvertedWatch(watch, this);
        }
    }

    /// Converts the objects of a watch. An object that can't be converted ends the watch with a
    /// failure.
    record ConvertedWatch(ObjectWatch inner, VersionConversion conversion) implements ObjectWatch {
        @Override
        public WatchSignal next() throws InterruptedException {
            return served(inner.next());
        }

        @Override
        public @Nullable WatchSignal poll() {
            WatchSignal signal = inner.poll();
            return signal == null ? null : served(signal);
        }

        @Override
        public boolean whenReady(Runnable ready) {
            return !conversion.mayBlock() && inner.whenReady(ready);
        }

        @Override
        public long nanosToNext() {
            return inner.nanosToNext();
        }

        private WatchSignal served(WatchSignal signal) {
            if (!(signal instanceof WatchSignal.Changed(var type, var object, _))
                    || object.readError() != null) {
                return signal;
            }
            try {
                return new WatchSignal.Changed(type, conversion.toServed(object));
            } catch (ApiException failure) {
                inner.close();
                return new WatchSignal.Failed(failure.status());
            }
        }

        @Override
        public void requestProgress() {
            inner.requestProgress();
        }

        @Override
        public void close() {
            inner.close();
        }
    }
}

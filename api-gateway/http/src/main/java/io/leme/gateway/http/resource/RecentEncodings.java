package io.leme.gateway.http.resource;

import io.leme.machinery.codec.ApiObject;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The latest versions of objects in one encoding, which the response to a write and the events of
/// all watchers share. Entries are weak: they need no budget, and the collector never copies them.
///
/// Threads: any. The response and the event loops reach a new version at about the same time, so
/// those that come second wait for the first.
final class RecentEncodings {
    private static final int SLOTS = 1024;

    /// By resource version, so that consecutive events don't displace each other.
    private final AtomicReferenceArray<@Nullable WeakReference<Encoded>> slots =
            new AtomicReferenceArray<>(SLOTS);

    private static final class Encoded {
        private final ApiObject object;
        private byte @Nullable [] bytes;

        Encoded(ApiObject object) {
            this.object = object;
        }

        synchronized byte[] bytes(Function<ApiObject, byte[]> encode) {
            if (bytes == null) {
                bytes = encode.apply(object);
            }
            return bytes;
        }
    }

    /// @param encode the same encoding in all calls
    /// @return shared, not to be changed
    @SuppressWarnings("ReferenceEquality") // A dry run has other content at the same version.
    byte[] get(ApiObject object, Function<ApiObject, byte[]> encode) {
        int slot = Math.floorMod(object.resourceVersion(), SLOTS);
        WeakReference<Encoded> weak = slots.get(slot);
        Encoded known = weak == null ? null : weak.get();
        if (known == null || known.object != object) {
            known = new Encoded(object);
            slots.set(slot, new WeakReference<>(known));
        }
        return known.bytes(encode);
    }
}

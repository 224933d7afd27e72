package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.compact.DeltaBase;
import java.util.concurrent.atomic.AtomicInteger;

/// A base text with its reference count.
///
/// Threads: guarded by the lock of its [ObjectSet]; [#shareBytes] may be called without it.
final class SharedBase {
    /// The objects that make up a base, beside its arrays.
    private static final int OVERHEAD_BYTES = 150;

    final DeltaBase text;
    final byte[] labels;
    final String namespace;

    /// The current objects that are made of it.
    final AtomicInteger users = new AtomicInteger();

    /// The groups that begin with it.
    int groups;

    SharedBase(ApiObject object) {
        this.text = new DeltaBase(object.json());
        this.labels = object.labelsJson();
        this.namespace = object.name().namespace();
    }

    int bytes() {
        return text.text().length + labels.length + OVERHEAD_BYTES;
    }

    int shareBytes() {
        return bytes() / Math.max(1, users.get());
    }
}

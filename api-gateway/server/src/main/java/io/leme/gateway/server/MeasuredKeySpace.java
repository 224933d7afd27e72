package io.leme.gateway.server;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.gateway.telemetry.StoreCallMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;

/// Counts and times the calls for one resource, under the names that kube-apiserver gives them.
final class MeasuredKeySpace implements KeySpace {
    private final KeySpace below;
    private final StoreCallMetrics.OfOperation gets;
    private final StoreCallMetrics.OfOperation lists;
    private final StoreCallMetrics.OfOperation creates;
    private final StoreCallMetrics.OfOperation updates;
    private final StoreCallMetrics.OfOperation deletes;

    MeasuredKeySpace(KeySpace below, GroupResource resource, StoreCallMetrics metrics) {
        this.below = below;
        this.gets = metrics.of("get", resource);
        this.lists = metrics.of("list", resource);
        this.creates = metrics.of("create", resource);
        this.updates = metrics.of("update", resource);
        this.deletes = metrics.of("delete", resource);
    }

    @Override
    public Found read(String key) {
        return gets.measure(() -> below.read(key));
    }

    @Override
    public Found range(String from, String to, long limit, long revision) {
        return lists.measure(() -> below.range(from, to, limit, revision));
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        return (expected == 0 ? creates : updates)
                .measure(() -> below.put(key, value, expected, guards));
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        return creates.measure(() -> below.create(key, value, other, guards));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return deletes.measure(() -> below.delete(key, expected, guards));
    }

    @Override
    public boolean supportsProgress() {
        return below.supportsProgress();
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        return below.feed(prefix, after, listener);
    }
}

package io.leme.gateway.storage.etcd;

import io.leme.client.kv.Kv;
import io.leme.client.kv.RangeResult;

/// The oldest revision that the ordinary API may read. It is the value of `compact_rev_key`, which
/// all gateways and kube-apiservers of a store share. Without a retention of history, the store is
/// compacted up to that revision.
///
/// Threads: any.
public final class ReadWindow {
    private volatile long oldest;

    /// 0 until the key has been seen.
    public long oldest() {
        return oldest;
    }

    void set(long revision) {
        oldest = revision;
    }

    /// Reads the key from the store.
    public void refresh(Kv kv) {
        accept(kv.get(Compactor.KEY));
    }

    /// Takes a read of the key. A value that is no revision of this store counts as none.
    void accept(RangeResult found) {
        try {
            long revision =
                    found.first().map(each -> Long.parseLong(each.value().toUtf8())).orElse(0L);
            oldest = revision > 0 && revision <= found.revision() ? revision : 0;
        } catch (NumberFormatException _) {
            oldest = 0;
        }
    }
}

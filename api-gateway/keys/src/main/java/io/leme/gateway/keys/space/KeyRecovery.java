package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.NamespacedName;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Copies the keys that a namespace of the same name had at a revision, one page at a time. Keys
/// that exist are kept, so any page can be repeated.
///
/// A lease comes back with its whole time to live, so that its keys still expire. It gets another
/// ID, so that the former holder of a lock can't renew it and miss that the lock was free.
///
/// Threads: that of the request.
public record KeyRecovery(NamespaceKeys keys, KeyCaller caller, long revision) {
    private static final int PAGE_KEYS = 1000;

    /// A transaction has each key twice, and stays within the store's default limits.
    private static final int PAGE_BYTES = 512 << 10;

    private static final int KEYS_PER_TRANSACTION = 100;

    /// What one page has done.
    ///
    /// @param kept the keys that exist already
    /// @param next the first key of the next page; empty after the last one
    public record Page(long restored, long kept, ByteString next) {}

    /// @param from empty for the first page
    public Page copy(ByteString from) {
        caller.requireEarlierNamespace();
        keys.guard().requireExisting();
        SpaceContext context = keys.context();
        ApiObject namespace =
                context.resource("namespaces")
                        .at(revision, () -> {})
                        .get(new NamespacedName("", caller.namespace()), "");
        var source = new SpaceLayout(context.root(), namespace.meta().uid());
        RequestMemory.charge(4L * PAGE_BYTES);
        RangeResponse page =
                context.store()
                        .page(
                                Operations.prefix(source.keys())
                                        .setKey(source.keys().concat(from))
                                        .setRevision(revision)
                                        .setLimit(PAGE_KEYS),
                                PAGE_BYTES);
        Map<Long, List<KeyValue>> byLease =
                page.getKvsList().stream().collect(Collectors.groupingBy(KeyValue::getLease));
        if (byLease.keySet().stream().allMatch(lease -> lease == 0)) {
            return result(page, source, write(page.getKvsList(), source));
        }
        long restored = write(byLease.getOrDefault(0L, List.of()), source);
        for (KeyValue record :
                context.store()
                        .range(Operations.prefix(source.leases()).setRevision(revision).build())
                        .getKvsList()) {
            List<KeyValue> attached = byLease.get(record.getLease());
            if (attached != null) {
                // The stored ID serves as the new one, because it is the same for all pages.
                keys.leases()
                        .grantLike(record.getValue().toStringUtf8(), record.getLease(), caller);
                restored += write(attached, source);
            }
        }
        return result(page, source, restored);
    }

    private static Page result(RangeResponse page, SpaceLayout source, long restored) {
        return new Page(
                restored,
                page.getKvsCount() - restored,
                page.getMore()
                        ? source.local(page.getKvsList().getLast().getKey())
                                .concat(SpaceLayout.NO_END)
                        : ByteString.EMPTY);
    }

    /// @return how many of the keys did not exist
    private long write(List<KeyValue> earlier, SpaceLayout source) {
        long written = 0;
        for (List<KeyValue> batch :
                earlier.stream().gather(Gatherers.windowFixed(KEYS_PER_TRANSACTION)).toList()) {
            var txn = TxnRequest.newBuilder();
            for (KeyValue each : batch) {
                ByteString key = source.local(each.getKey());
                txn.addSuccess(
                        Operations.of(
                                TxnRequest.newBuilder()
                                        .addCompare(Operations.createdAt(key, 0))
                                        .addSuccess(
                                                Operations.put(
                                                        key, each.getValue(), each.getLease()))
                                        .build()));
            }
            written +=
                    keys
                            .run(Operations.of(txn.build()), caller)
                            .response()
                            .getResponseTxn()
                            .getResponsesList()
                            .stream()
                            .filter(each -> each.getResponseTxn().getSucceeded())
                            .count();
        }
        return written;
    }
}

package io.leme.gateway.keys.watch;

import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import java.util.function.LongConsumer;

/// Counts the usage of a namespace at a revision, in pages of a bounded size.
///
/// @param sizes gets the bytes of each key with its value
record UsageScan(KeyCalls store, SpaceLayout layout, long revision, LongConsumer sizes) {
    private static final int PAGE_BYTES = 4 << 20;
    private static final long FIRST_PAGE_KEYS = 32;

    KeyAmounts count() {
        KeyAmounts usage = KeyAmounts.NONE;
        RangeRequest.Builder request =
                Operations.prefix(layout.space()).setRevision(revision).setLimit(FIRST_PAGE_KEYS);
        while (true) {
            RangeResponse page = store.page(request, PAGE_BYTES);
            for (KeyValue kv : page.getKvsList()) {
                KeyAmounts each = layout.usage(kv.getKey(), kv.getValue().size());
                sizes.accept(each.bytes());
                usage = usage.plus(each);
            }
            if (!page.getMore()) {
                return usage;
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(SpaceLayout.NO_END));
            if (page.getSerializedSize() < PAGE_BYTES / 4) {
                request.setLimit(2 * request.getLimit());
            }
        }
    }
}

package io.leme.gateway.storage.etcd;

import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Projection;
import io.leme.client.kv.RangeOptions;
import io.leme.client.kv.Txn;
import io.leme.client.kv.TxnResult;
import io.leme.gateway.storage.keyed.KeySpace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the types that have no key in a namespace, by linearizable reads of their store.
///
/// The keys of a namespace are spread over the prefixes of all types. Many ranges are therefore
/// counted in one transaction, and adjacent types that are expected to have no key at all are
/// counted as one range. The expectation only saves work: the evidence is always a count of 0.
public record NamespaceCensus(Kv kv, String namespace) {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceCensus.class);

    /// This is the default of `--max-txn-ops`.
    private static final int MAX_RANGES = 128;

    private static final RangeOptions COUNT =
            RangeOptions.standard().withProjection(Projection.COUNT_ONLY);

    /// Returns the prefixes with no key in the namespace. If the store fails, it returns those that
    /// are proven so far.
    ///
    /// @param prefixes those of all types of the store, each ending with a slash
    /// @param seemsUnused whether a prefix is expected to have no key in any namespace
    public Set<String> emptyAmong(SortedSet<String> prefixes, Predicate<String> seemsUnused) {
        List<List<String>> spans = new ArrayList<>();
        boolean afterUnused = false;
        for (String prefix : prefixes) {
            boolean unused = seemsUnused.test(prefix);
            // A prefix nested in the previous prefix starts a new span, because a span's range ends
            // with its last prefix and would miss the rest of the outer prefix.
            if (!unused || !afterUnused || prefix.startsWith(spans.getLast().getLast())) {
                spans.add(new ArrayList<>());
            }
            spans.getLast().add(prefix);
            afterUnused = unused;
        }
        Set<String> empty = new HashSet<>();
        try {
            while (!spans.isEmpty()) {
                spans = count(spans, empty);
            }
        } catch (StoreException failure) {
            LOG.debug("Can't count the keys of the namespace {}", namespace, failure);
        }
        return empty;
    }

    /// @param empty receives the prefixes of the spans without keys
    /// @return the halves of the spans of several types that have keys after all
    private List<List<String>> count(List<List<String>> spans, Set<String> empty) {
        List<List<String>> halves = new ArrayList<>();
        for (int from = 0; from < spans.size(); from += MAX_RANGES) {
            List<List<String>> batch =
                    spans.subList(from, Math.min(spans.size(), from + MAX_RANGES));
            TxnResult result =
                    kv.txn(Txn.of(batch.stream().map(this::countOf).toArray(Operation[]::new)));
            for (int i = 0; i < batch.size(); i++) {
                List<String> span = batch.get(i);
                if (result.range(i).count() == 0) {
                    empty.addAll(span);
                } else if (span.size() > 1) {
                    halves.add(span.subList(0, span.size() / 2));
                    halves.add(span.subList(span.size() / 2, span.size()));
                }
            }
        }
        return halves;
    }

    private Operation countOf(List<String> span) {
        String from = span.getFirst() + namespace + "/";
        String to = KeySpace.endOfPrefix(span.getLast() + namespace + "/");
        return Operation.range(
                KeyRange.between(ByteSequence.utf8(from), ByteSequence.utf8(to)), COUNT);
    }
}

package io.leme.store.mvcc.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.Range;
import io.leme.store.command.Range.RevisionBounds;
import io.leme.store.command.Range.SortOrder;
import io.leme.store.command.Range.SortTarget;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortedRangeCollectorTest {
    private static final int KEYS = 5000;

    /// Few versions, so that many keys are equal in this order.
    private static final Comparator<VersionedKeyValue> ORDER =
            Comparator.comparingLong(VersionedKeyValue::version).reversed();

    private final Random random = new Random(3);

    @ParameterizedTest
    @ValueSource(longs = {1, 10, 4999, 5000, Long.MAX_VALUE, 0})
    void theBestAreThoseOfTheWholeRange(long limit) {
        List<VersionedKeyValue> all = new ArrayList<>();
        SortedRangeCollector shortlist = new SortedRangeCollector(request(limit), ORDER);
        for (int i = 0; i < KEYS; i++) {
            Bytes key = Bytes.utf8("key%04d".formatted(i));
            VersionedKeyValue kv =
                    new VersionedKeyValue(key, Bytes.EMPTY, 1, i, random.nextInt(20), 0);
            all.add(kv);
            add(shortlist, kv);
        }
        all.sort(ORDER);

        int wanted = limit > 0 && limit < KEYS ? (int) limit + 1 : KEYS;
        assertThat(shortlist.sorted())
                .hasSizeGreaterThanOrEqualTo(wanted)
                .startsWith(all.subList(0, wanted).toArray(VersionedKeyValue[]::new));
    }

    @Test
    @Tag("slow")
    void valuesAreSortedAsLongAsTheyFitIntoMemory() {
        Bytes value = Bytes.wrap(new byte[1 << 20]);
        VersionedKeyValue large = new VersionedKeyValue(Bytes.utf8("key"), value, 1, 1, 1, 0);
        Comparator<VersionedKeyValue> order = Comparator.comparingInt(kv -> kv.value().length());
        SortedRangeCollector few = new SortedRangeCollector(request(10, SortTarget.VALUE), order);
        SortedRangeCollector all = new SortedRangeCollector(request(0, SortTarget.VALUE), order);

        assertThatCode(() -> addOften(few, large)).doesNotThrowAnyException();
        assertThatThrownBy(() -> addOften(all, large))
                .isInstanceOf(StoreErrorException.class)
                .hasMessage(StoreError.TOO_MUCH_AT_ONCE.text());
    }

    private static void addOften(SortedRangeCollector shortlist, VersionedKeyValue kv) {
        for (int i = 0; i < 1000; i++) {
            add(shortlist, kv);
        }
    }

    private static void add(SortedRangeCollector shortlist, VersionedKeyValue kv) {
        shortlist.take(
                kv.key(),
                kv.value().toBuffer(),
                kv.createRevision(),
                kv.modRevision(),
                kv.version(),
                kv.lease());
    }

    private static Range request(long limit) {
        return request(limit, SortTarget.VERSION);
    }

    private static Range request(long limit, SortTarget target) {
        return new Range(
                KeyInterval.EVERYTHING,
                limit,
                0,
                SortOrder.DESCEND,
                target,
                false,
                false,
                RevisionBounds.NONE);
    }
}

package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.store.base.Bytes;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContinuationProofTest {
    /// Each row has key, value, create revision, mod revision and version.
    private static final String COPY = "a:x:2:2:1 b:x:3:5:2 c:x:4:4:1 d:x:6:6:1";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    the last put     | d:x:6:6:1                     | 0  | false |
                    half of the keys | a:x:2:2:1 d:y:6:9:3 e:x:8:8:1 | 0  | true  |
                    a lost creation  | a:x:2:2:1 b:x:3:5:2 c:x:4:4:1 | 0  | true  | may have been
                    a new log        | a:x:2:2:1 d:y:6:9:3           | 0  | false | may have been
                    a bump           | a:x:2:2:1 d:y:6:9:3           | 20 | true  | may have been
                    one busy key     | d:x:6:20:15 d:x:6:21:16       | 0  | true  | may have been
                    recreated keys   | a:x:7:7:1 b:x:8:8:1           | 0  | true  | may have been
                    another value    | a:y:2:2:1 d:x:6:6:1           | 0  | true  | contradicts
                    an older version | b:x:3:3:1 d:x:6:6:1           | 0  | true  | contradicts
                    a lost update    | d:x:6:6:1 b:y:3:9:2           | 0  | true  | contradicts
                    another creation | d:x:6:6:1 b:y:2:9:5           | 0  | true  | contradicts
                    an unknown key   | d:x:6:6:1 e:y:5:9:2           | 0  | true  | contradicts
                    """)
    void decides(String name, String snapshot, long bump, boolean sameLog, String refusal) {
        var proof = new ContinuationProof(ContinuationProofTest::inCopy, 6, 20);

        Throwable thrown =
                catchThrowable(() -> {
                    rows(snapshot).forEach(kv -> proof.add(new KeyVersion(kv, 0, false)));
                    proof.finish(bump, sameLog, new ContinuationProof.Census(4, 6));
                });

        if (refusal == null) {
            assertThat(thrown).as(name).isNull();
        } else {
            assertThat(thrown).as(name).hasMessageContaining(refusal);
        }
    }

    private static Stream<VersionedKeyValue> rows(String text) {
        return Stream.of(text.split(" ", -1))
                .map(row -> row.split(":", -1))
                .map(it ->
                        new VersionedKeyValue(
                                Bytes.utf8(it[0]),
                                Bytes.utf8(it[1]),
                                Long.parseLong(it[2]),
                                Long.parseLong(it[3]),
                                Long.parseLong(it[4]),
                                0));
    }

    private static StoredVersion inCopy(Bytes key) {
        return rows(COPY)
                .filter(kv -> kv.key().equals(key))
                .map(kv ->
                        new StoredVersion(
                                kv.modRevision(),
                                0,
                                kv.createRevision(),
                                kv.version(),
                                0,
                                kv.value()))
                .findAny()
                .orElse(null);
    }
}

package io.leme.gateway.http.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyTargetsTest {
    /// A wrapped target may hide the query of a watch.
    @ParameterizedTest
    @CsvSource({
        "/kv/shop/a/b, true",
        "/leases/shop/2a, true",
        "/locks/shop/job, true",
        "/kv/shop/, false",
        "/kv/shop, false",
        "/kv/-/L2t2L3Nob3AvJTAwP3dhdGNoPTE, false",
        "/api/v1/namespaces/kv/pods/a/log, false"
    })
    void onlyThePathOfAKeyLeaseOrLockNamesOne(String path, boolean namesOne) {
        assertThat(KeyTargets.namesOne(path)).isEqualTo(namesOne);
    }
}

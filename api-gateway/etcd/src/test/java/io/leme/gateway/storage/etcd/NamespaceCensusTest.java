package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.client.LemeClient;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Kv;
import io.leme.client.kv.Txn;
import io.leme.testbed.cluster.EtcdProcess;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NamespaceCensusTest {
    private final SortedSet<String> prefixes =
            IntStream.range(0, 300)
                    .mapToObj(i -> "/k" + i + "/")
                    .collect(Collectors.toCollection(TreeSet::new));
    private final List<Integer> rangesPerCall = new ArrayList<>();
    private EtcdProcess etcd;
    private LemeClient client;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        etcd = EtcdProcess.start(directory);
        client = EtcdStoreContract.clientOf(etcd);
        for (String key :
                List.of("/k0/team/a", "/k150/team/a", "/k99/team/a", "/k5/team2/a", "/n/team/a")) {
            client.kv().put(ByteSequence.utf8(key), ByteSequence.empty());
        }
    }

    @AfterAll
    void stop() throws InterruptedException {
        if (client != null) {
            client.close();
            etcd.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWrongExpectationHidesNoKey(boolean unused) {
        assertThat(census(Integer.MAX_VALUE).emptyAmong(prefixes, _ -> unused))
                .hasSize(297)
                .doesNotContain("/k0/", "/k150/", "/k99/");
    }

    @Test
    void unusedTypesShareRanges() {
        Set<String> used = Set.of("/k0/", "/k150/", "/k5/", "/k99/");

        assertThat(census(1).emptyAmong(prefixes, each -> !used.contains(each))).hasSize(297);
        assertThat(rangesPerCall).containsExactly(7);
    }

    @Test
    void aPrefixInsideAnotherHidesNoKey() {
        assertThat(census(1).emptyAmong(new TreeSet<>(Set.of("/n/", "/n/a/")), _ -> true))
                .containsExactly("/n/a/");
    }

    @Test
    void anUnreachableStoreProvesNothing() {
        assertThat(census(0).emptyAmong(prefixes, _ -> true)).isEmpty();
    }

    private NamespaceCensus census(int answeredCalls) {
        rangesPerCall.clear();
        InvocationHandler counting =
                (_, _, arguments) -> {
                    var txn = (Txn) arguments[0];
                    rangesPerCall.add(txn.then().size());
                    if (rangesPerCall.size() > answeredCalls) {
                        throw new StoreException(
                                ErrorFamily.NOT_NOW, ErrorCode.UNAVAILABLE, "down", null);
                    }
                    return client.kv().txn(txn);
                };
        return new NamespaceCensus(
                (Kv)
                        Proxy.newProxyInstance(
                                Kv.class.getClassLoader(), new Class<?>[] {Kv.class}, counting),
                "team");
    }
}

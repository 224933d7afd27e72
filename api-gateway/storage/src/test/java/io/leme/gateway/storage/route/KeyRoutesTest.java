package io.leme.gateway.storage.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Conditions of a write in one store on keys in another.
class KeyRoutesTest {
    private static final byte[] VALUE = {1};

    private final HeapKeySpace main = new HeapKeySpace();
    private final HeapKeySpace other = new HeapKeySpace();
    private final KeyRoutes routes = new KeyRoutes(main);
    private final KeySpace pods = routes.route("/pods/", other, other);
    private final KeySpace services = routes.route("/services/", main, main);

    @Test
    void aGuardIsCheckedInTheStoreOfItsKey() {
        long fence = main.touch("/fences/1");
        List<WriteGuard> failing = List.of(WriteGuard.notWrittenAfter("/fences/1", fence - 1));
        List<WriteGuard> holding = List.of(WriteGuard.unchanged("/fences/1", fence));

        assertThat(pods.put("/pods/a", VALUE, 0, failing))
                .isEqualTo(new KeySpace.Attempt.Lost(Optional.empty()));
        var done = (KeySpace.Attempt.Done) pods.put("/pods/a", VALUE, 0, holding);
        assertThat(pods.delete("/pods/a", done.revision(), failing))
                .isInstanceOf(KeySpace.Attempt.Lost.class);
        assertThat(other.read("/pods/a").entries()).hasSize(1);
        assertThat(main.read("/pods/a").entries()).isEmpty();
    }

    @Test
    void aWriteToTheMainStoreSeesTheKeysOfAnother() {
        long pod = other.touch("/pods/a");

        assertThat(
                        services.put(
                                "/services/a",
                                VALUE,
                                0,
                                List.of(WriteGuard.unchanged("/pods/a", 0))))
                .isInstanceOf(KeySpace.Attempt.Lost.class);
        assertThat(
                        services.put(
                                "/services/a",
                                VALUE,
                                0,
                                List.of(WriteGuard.unchanged("/pods/a", pod))))
                .isInstanceOf(KeySpace.Attempt.Done.class);
    }

    @Test
    void aCreateDependsOnADefinitionInTheMainStore() {
        var outdated = new KeySpace.Version("/kinds/pod", main.touch("/kinds/pod"));
        var current = new KeySpace.Version("/kinds/pod", main.touch("/kinds/pod"));

        var refused =
                (KeySpace.Creation.Outdated) pods.create("/pods/a", VALUE, outdated, List.of());
        assertThat(refused.newer().orElseThrow().modRevision()).isEqualTo(current.modRevision());
        assertThat(pods.create("/pods/a", VALUE, current, List.of()))
                .isInstanceOf(KeySpace.Creation.Done.class);
        assertThat(pods.create("/pods/a", VALUE, current, List.of()))
                .isInstanceOf(KeySpace.Creation.Exists.class);
    }
}

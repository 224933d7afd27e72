package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.option.ListOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which state a list shows and where a watch begins, by their options.
class ReadOperationsTest extends EngineFixture {
    @Test
    void thePagesOfAListShowOneState() {
        make("a", "b", "c");

        ResourceList first = list("limit", "2");
        make("bb");
        ResourceList second = list("limit", "2", "continue", first.continueToken());

        assertThat(names(first)).containsExactly("a", "b");
        assertThat(first.remainingItemCount()).hasValue(1);
        assertThat(names(second)).containsExactly("c");
        assertThat(second.resourceVersion()).isEqualTo(first.resourceVersion());
        assertThat(second.continueToken()).isEmpty();
        assertRefused(
                400,
                "specifying resource version is not allowed when using continue",
                () -> list("resourceVersion", "5", "continue", first.continueToken()));
        assertThat(names(list("resourceVersion", "0", "continue", first.continueToken())))
                .containsExactly("c");
    }

    @Test
    void theRestOfASelectionIsNotCounted() {
        make("a", "b", "c");

        assertThat(list("limit", "1", "labelSelector", "!x").remainingItemCount()).isEmpty();
    }

    @Test
    void anOldStateIsListedWhenAskedForExactly() {
        long version = make("a");
        make("b");
        String old = Long.toString(version);

        assertThat(names(list("resourceVersion", old, "resourceVersionMatch", "Exact")))
                .containsExactly("a");
        assertThat(names(list("resourceVersion", old, "limit", "5"))).containsExactly("a");
        assertThat(names(list("resourceVersion", old))).containsExactly("a", "b");
        assertThat(names(list("resourceVersion", old, "resourceVersionMatch", "NotOlderThan")))
                .containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"spec.x!=1, spec.x", "metadata.labels=a, metadata.labels", "name=a, name"})
    void onlyNameAndNamespaceSelectConfigMaps(String selector, String field) {
        assertRefused(
                400,
                "\"%s\" is not a known field selector: only \"metadata.name\",".formatted(field)
                        + " \"metadata.namespace\"",
                () -> list("fieldSelector", selector));
    }

    @Test
    void aVersionIsANumber() {
        assertRefused(
                400,
                "invalid resource version: resourceVersion: Invalid value: \"x\":"
                        + " strconv.ParseUint: parsing \"x\": invalid syntax",
                () -> list("resourceVersion", "x"));
    }

    @Test
    void aWatchFromAVersionTellsOnlyOfLaterChanges() throws InterruptedException {
        long version = make("a");
        make("b");

        try (ObjectWatch watch = watch("resourceVersion", Long.toString(version))) {
            assertThat(next(watch)).isEqualTo("ADDED b");
            GatewayWrites.delete(configMaps, name("default", "a"));
            assertThat(next(watch)).isEqualTo("DELETED a");
        }
    }

    @Test
    void aWatchWithoutAVersionBeginsWithTheWholeStateAndMarksItsEnd() throws InterruptedException {
        make("a", "b");

        try (ObjectWatch watch = watch("allowWatchBookmarks", "true")) {
            assertThat(List.of(next(watch), next(watch), next(watch)))
                    .containsExactly("ADDED a", "ADDED b", "end of state");
        }
    }

    @Test
    void aWatchThatDeclinesTheStateBeginsNow() throws InterruptedException {
        make("a");

        try (ObjectWatch watch =
                watch("sendInitialEvents", "false", "resourceVersionMatch", "NotOlderThan")) {
            make("b");
            assertThat(next(watch)).isEqualTo("ADDED b");
        }
    }

    @Test
    void anObjectThatLeavesOrEntersTheSelectionIsDeletedOrAdded() throws InterruptedException {
        long version = make("a");
        ApiObject object = configMaps.get(name("default", "a"), "");

        try (ObjectWatch watch =
                watch("resourceVersion", Long.toString(version), "labelSelector", "x=1")) {
            patch(object, PatchType.MERGE_PATCH, "{'metadata':{'labels':{'x':'1'}}}");
            patch(object, PatchType.MERGE_PATCH, "{'data':{'k':'v'}}");
            patch(object, PatchType.MERGE_PATCH, "{'metadata':{'labels':{'x':'2'}}}");

            assertThat(List.of(next(watch), next(watch), next(watch)))
                    .containsExactly("ADDED a", "MODIFIED a", "DELETED a");
        }
    }

    private static String next(ObjectWatch watch) throws InterruptedException {
        return switch (watch.next()) {
            case WatchSignal.Changed(WatchSignal.ChangeType type, ApiObject object, _) ->
                    type + " " + object.meta().name();
            case WatchSignal.Bookmark(long _, boolean end) -> end ? "end of state" : "bookmark";
            case WatchSignal.Failed(var status) -> status.message();
            case WatchSignal.Ended() -> "ended";
        };
    }

    private ObjectWatch watch(String... parameters) {
        return configMaps.watch("default", ListOptions.forWatch(parameters(map(parameters))));
    }

    private ResourceList list(String... parameters) {
        return configMaps.list("default", ListOptions.forList(parameters(map(parameters))));
    }

    private static Map<String, String> map(String... namesAndValues) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            map.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return map;
    }

    /// @return the version of the last one
    private long make(String... names) {
        List<ApiObject> made = new ArrayList<>();
        for (String name : names) {
            made.add(create(configMaps, "{'metadata':{'name':'" + name + "'}}"));
        }
        return made.getLast().resourceVersion();
    }
}

package io.leme.gateway.fault;

import static io.leme.gateway.fault.FaultyApi.named;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceDefinitionBuilder;
import io.leme.gateway.registry.memory.StrictField;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ChaosMixTest {
    @AutoClose private final FaultyApi api = new FaultyApi();

    @Test
    void aSeedRepeatsItsFaultsForAnotherUserInAnotherNamespaceAndOrder() {
        List<String> names = IntStream.range(0, 20).mapToObj(i -> "m" + i).toList();

        Map<String, Integer> first = create(1, names);

        assertThat(first.values()).contains(201, 504);
        assertThat(create(1, names.reversed())).isEqualTo(first);
        assertThat(create(2, names)).isNotEqualTo(first);
    }

    private static Map<String, Integer> create(long seed, List<String> names) {
        try (var run = new FaultyApi()) {
            run.rule("'fault': 'TimeoutAfterWrite', 'probability': 0.5, 'seed': " + seed);
            return names.stream()
                    .collect(
                            Collectors.toMap(
                                    name -> name,
                                    name -> run.asUser("POST", run.maps, named(name)).code()));
        }
    }

    @Test
    void onlyReadsThatAllowItAreStale() {
        api.put("a", "1");
        api.put("a", "2");
        api.rule("'fault': 'Chaos', 'seed': 1");

        assertThat(read("")).containsOnly("2");
        assertThat(read("?resourceVersion=0")).containsOnly("1", "2");
    }

    private List<String> read(String query) {
        return IntStream.range(0, 12)
                .mapToObj(_ -> api.asUser("GET", api.maps + "/a" + query, ""))
                .filter(answer -> answer.code() == 200)
                .map(answer -> answer.text("/data/v"))
                .toList();
    }

    @Test
    void aGeneratedNameIsDecidedByItsPrefix() {
        assertThat(picks(target("job-b7x2k", Optional.empty()), FaultType.STALE_READ))
                .isEqualTo(picks(target("job-zz4fq", Optional.empty()), FaultType.STALE_READ))
                .isEqualTo(
                        picks(
                                target("job-.18f551e38862effe", Optional.empty()),
                                FaultType.STALE_READ))
                .isNotEqualTo(picks(target("web-zz4fq", Optional.empty()), FaultType.STALE_READ));
    }

    @Test
    void theThirdAttemptGetsThroughAndFewWatchesExpire() {
        assertThat(picks(target("a", Optional.empty()), FaultType.STALE_READ))
                .contains("xx")
                .doesNotContain("xxx");
        var deletion = target("a", Optional.of(WatchSignal.ChangeType.DELETED));
        assertThat(picks(deletion, FaultType.WATCH_EXPIRED).replace(".", "")).isEqualTo("xx");
        assertThat(picks(target("a", Optional.empty()), FaultType.LOST_LEASE)).doesNotContain("x");
    }

    @Test
    void theStatusHasTheNewestFaultsAsPlainLines() {
        ActiveRule rule = chaos();
        IntStream.range(0, 201).forEach(_ -> assertThat(rule.record("a\"b\n")).isTrue());

        assertThat(rule.status().path("injected").asInt()).isEqualTo(201);
        assertThat(rule.status().path("faults")).hasSize(200);
        assertThat(rule.status().at("/faults/0").asText()).isEqualTo("2. a?b?");
    }

    /// An `x` for each of 200 equal targets that gets the fault.
    private static String picks(FaultTarget target, FaultType fault) {
        ActiveRule rule = chaos();
        return IntStream.range(0, 200)
                .mapToObj(_ -> rule.pick(target, List.of(fault)).isPresent() ? "x" : ".")
                .collect(Collectors.joining());
    }

    private static ActiveRule chaos() {
        JsonNode spec = FaultyApi.parse("{\"fault\": \"Chaos\", \"match\": {\"users\": [\"u\"]}}");
        return new ActiveRule("r", FaultSpec.parse(new StrictField("spec", spec, _ -> {})));
    }

    private static FaultTarget target(String name, Optional<WatchSignal.ChangeType> event) {
        ResourceDefinition pods =
                new ResourceDefinitionBuilder(new GroupVersion("", "v1"), "pods", "Pod").build();
        return new FaultTarget(new User("u", "", List.of()), "get", pods, "", "n", name, "", event);
    }
}

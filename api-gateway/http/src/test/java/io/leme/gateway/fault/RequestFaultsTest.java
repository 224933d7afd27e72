package io.leme.gateway.fault;

import static io.leme.gateway.fault.FaultyApi.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Eventually;
import io.leme.gateway.fault.FaultyApi.Answer;
import io.leme.gateway.http.HttpField;
import io.leme.machinery.workqueue.WorkGate;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestFaultsTest {
    @AutoClose private final FaultyApi api = new FaultyApi();

    @Test
    void anErrorReachesOnlyItsUserAndNamesItsRule() {
        String rule = api.rule("'fault': 'InternalError', 'count': 1");

        assertThat(FaultyApi.send("other", "GET", api.maps, "").code()).isEqualTo(200);
        assertThat(api.asUser("GET", "/api/v1/secrets", "").code()).isEqualTo(403);
        assertThat(api.asUser("GET", rule, "").code()).isEqualTo(200);
        Answer failed = api.asUser("POST", api.maps, named("a"));

        assertThat(failed.code()).isEqualTo(500);
        assertThat(failed.text("/message"))
                .endsWith("(injected by FaultRule %s)".formatted(Path.of(rule).getFileName()));
        assertThat(api.asUser("POST", api.maps, named("a")).code()).isEqualTo(201);
        assertThat(api.faults(rule))
                .containsExactly(
                        "1. InternalError: create configmaps %s/a (request 1): answered with 500"
                                .formatted(api.user));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'verbs': ['create'] | 429
                    'verbs': ['get'] | 201
                    'kinds': ['ConfigMap'] | 429
                    'kinds': ['configmaps'] | 429
                    'kinds': ['Pod'] | 201
                    'apiGroups': [''] | 429
                    'apiGroups': ['apps'] | 201
                    'subresources': [''] | 429
                    'subresources': ['status'] | 201
                    'namespaces': ['other'] | 201
                    'names': ['a'] | 429
                    'names': ['b'] | 201
                    """)
    void aRuleSelects(String match, int code) {
        api.rule("'fault': 'TooManyRequests'", match);

        assertThat(api.asUser("POST", api.maps, named("a")).code()).isEqualTo(code);
    }

    @Test
    void aGroupSelectsItsMembersUntilTheRuleIsDeleted() {
        String rule =
                api.rule(
                        "'fault': 'TooManyRequests', 'duration': '2500ms'",
                        "'groups': ['system:authenticated']");

        assertThat(FaultyApi.send("other", "GET", api.maps, "").reply().fields())
                .contains(new HttpField("retry-after", "3"));
        api.admin("DELETE", rule, "");
        assertThat(FaultyApi.send("other", "GET", api.maps, "").code()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    PUT | {'metadata': {'name': 'a', 'resourceVersion': 'RV'}} | 409
                    PUT | {'metadata': {'name': 'a'}} | 200
                    PATCH | {'metadata': {'resourceVersion': 'RV'}} | 409
                    PATCH | {'data': {'v': '2'}} | 200
                    PATCH | [{'op': 'replace', 'path': 'PATH', 'value': 'RV'}] | 409
                    PATCH | [{'op': 'test', 'path': 'PATH', 'value': 'RV'}] | 200
                    DELETE | {'preconditions': {'resourceVersion': 'RV'}} | 409
                    DELETE | {} | 200
                    """)
    void onlyAWriteThatNamesAVersionConflicts(String method, String body, int code) {
        String version = api.put("a", "1").version();
        api.rule("'fault': 'Conflict'");

        assertThat(
                        api.asUser(
                                        method,
                                        api.maps + "/a",
                                        body.replace("RV", version)
                                                .replace("PATH", "/metadata/resourceVersion"))
                                .code())
                .isEqualTo(code);
    }

    @Test
    void afterAConflictTheObjectHasANewVersionAndNothingElse() {
        Answer before = api.put("a", "1");
        api.rule("'fault': 'Conflict', 'count': 1");
        String patch = "{'metadata': {'resourceVersion': '%s'}}";

        assertThat(api.asUser("PATCH", api.maps + "/a", patch.formatted(before.version())).code())
                .isEqualTo(409);

        Answer after = api.asUser("GET", api.maps + "/a", "");
        assertThat(after.version()).isNotEqualTo(before.version());
        before.body().withObject("/metadata").put("resourceVersion", after.version());
        assertThat(after.body()).isEqualTo(before.body());
        assertThat(api.asUser("PATCH", api.maps + "/a", patch.formatted(after.version())).code())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'data': {'name': 'b'}, 'metadata': {'name': 'a'}} | 429
                    {'metadata': {'name': '', 'generateName': 'a'}}    | 429
                    {'metadata': {'generateName': 'a', 'name': 'b'}}   | 201
                    {'metadata': {'name': {'a': 'a'}}}                 | 400
                    {'metadata': {'na                                  | 400
                    """)
    void aCreateIsSelectedByTheNameInItsBody(String body, int code) {
        api.rule("'fault': 'TooManyRequests'", "'names': ['a']");

        assertThat(api.asUser("POST", api.maps, body).code()).isEqualTo(code);
    }

    @Test
    void aTimeoutFollowsOnlyAWriteThatWasStored() {
        String rule = api.rule("'fault': 'TimeoutAfterWrite'");

        assertThat(api.asUser("POST", api.maps + "?dryRun=All", named("a")).code()).isEqualTo(201);
        assertThat(api.asUser("POST", api.maps, named("a")).code()).isEqualTo(504);
        assertThat(api.asUser("POST", api.maps, named("a")).code()).isEqualTo(409);
        assertThat(api.asUser("DELETE", api.maps + "/a", "").code()).isEqualTo(504);
        assertThat(api.asUser("GET", api.maps + "/a", "").code()).isEqualTo(404);
        assertThat(api.faults(rule)).hasSize(2);
    }

    @Test
    void aDelayHoldsNoSeatAndEndsWithItsRule() {
        String rule = api.rule("'fault': 'Delay', 'duration': '1h'");
        // A write would compete for the only seat with the deletion that releases it.
        var delayed = CompletableFuture.supplyAsync(() -> api.asUser("GET", api.maps, ""));
        Eventually.eventually(() -> !api.faults(rule).isEmpty());

        api.admin("GET", api.maps, "");
        assertThat(delayed).isNotDone();
        api.admin("DELETE", rule, "");

        assertThat(delayed.join().code()).isEqualTo(200);
    }

    @Test
    void aDelayEndsAtTheTimeoutOfItsRequest() {
        api.rule("'fault': 'Delay', 'duration': '1h'");

        assertThat(api.asUser("POST", api.maps + "?timeout=10ms", named("a")).code())
                .isEqualTo(504);
        assertThat(api.admin("GET", api.maps, "").body().path("items")).isEmpty();
    }

    @Test
    void aStaleReadLacksTheLastChangeOfWhatItSelects() {
        api.rule("'fault': 'StaleRead'");
        api.put("a", "1");
        assertThat(api.asUser("GET", api.maps + "/a", "").code()).isEqualTo(404);

        String version = api.put("a", "2").version();
        api.put("b", "3");
        assertThat(api.asUser("GET", api.maps + "/a", "").text("/data/v")).isEqualTo("1");
        assertThat(values("")).containsExactly("2");
        assertThat(
                        api.asUser("GET", api.maps + "/a?resourceVersion=" + version, "")
                                .text("/data/v"))
                .isEqualTo("2");

        String newest = api.put("c", "4").version();
        assertThat(values("?resourceVersionMatch=Exact&resourceVersion=" + newest)).hasSize(3);
        api.admin("DELETE", api.maps + "/c", "");
        assertThat(values("?resourceVersion=0")).containsExactly("2", "3", "4");
    }

    @Test
    void aStaleReadFindsAnObjectThatWasDeletedLongAgo() {
        api.put("a", "1");
        IntStream.range(0, 40).forEach(i -> api.put("b", "early" + i));
        api.put("a", "2");
        api.admin("DELETE", api.maps + "/a", "");
        IntStream.range(0, 70).forEach(i -> api.put("b", "late" + i));
        String rule = api.rule("'fault': 'StaleRead'");

        assertThat(api.asUser("GET", api.maps + "/a", "").text("/data/v")).isEqualTo("2");
        assertThat(api.asUser("GET", api.maps + "/never", "").code()).isEqualTo(404);
        assertThat(api.faults(rule)).hasSize(1);
    }

    @Test
    void noReadIsOlderThanTheLastReset() throws InterruptedException {
        api.put("a", "of the former test");
        var gate = new WorkGate();
        gate.close();
        gate.open(Long.parseLong(api.put("a", "saved").version()));
        api.rule("'fault': 'StaleRead'");

        assertThat(gate.pass(() -> values(""))).containsExactly("saved");
        api.put("a", "new");
        assertThat(gate.pass(() -> values(""))).containsExactly("saved");
    }

    @Test
    void anotherHolderTakesALeaseUntilTheRuleIsDeleted() {
        String leases = "/apis/coordination.k8s.io/v1/namespaces/" + api.user + "/leases";
        String lease =
                "{'metadata': {'name': 'l', 'resourceVersion': '%s'},"
                        + " 'spec': {'holderIdentity': '%s'}}";
        String rule = api.rule("'fault': 'LostLease', 'duration': '40s'");
        String free = api.asUser("POST", leases, lease.formatted("", "")).version();
        String held = api.asUser("PUT", leases + "/l", lease.formatted(free, "me")).version();
        assertThat(api.faults(rule)).isEmpty();

        assertThat(api.asUser("PUT", leases + "/l", lease.formatted(held, "me")).code())
                .isEqualTo(409);

        Answer taken = api.asUser("GET", leases + "/l", "");
        assertThat(taken.text("/spec/holderIdentity")).startsWith("faultrule-r-");
        assertThat(taken.text("/spec/leaseDurationSeconds")).isEqualTo("40");
        assertThat(taken.text("/spec/leaseTransitions")).isEqualTo("1");
        api.admin("DELETE", rule, "");
        assertThat(api.asUser("GET", leases + "/l", "").text("/spec/holderIdentity")).isEmpty();
    }

    private List<String> values(String query) {
        return api.asUser("GET", api.maps + query, "").body().findValuesAsText("v");
    }
}

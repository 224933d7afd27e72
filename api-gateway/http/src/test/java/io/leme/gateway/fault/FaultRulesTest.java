package io.leme.gateway.fault;

import static io.leme.gateway.fault.FaultyApi.RULES;
import static io.leme.gateway.fault.FaultyApi.named;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.fault.FaultyApi.Answer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultRulesTest {
    @AutoClose private final FaultyApi api = new FaultyApi();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'spec': {'fault': null}} | spec.fault: Required value
                    {'spec': {'fault': 'Fire'}} | spec.fault: Unsupported value
                    {'spec': {'sead': 1}} | spec.sead: Forbidden: unknown field
                    {'spec': {'seed': 1.5}} | spec.seed: Invalid value: 1.5
                    {'spec': {'probability': 50}} | must be from 0 to 1
                    {'spec': {'count': 0}} | must be at least 1
                    {'spec': {'duration': '5'}} | must be a duration
                    {'spec': {'duration': '2h'}} | must be from 0s to 1h
                    {'spec': {'fault': 'Chaos', 'duration': '1s'}} | Chaos has no duration
                    {'spec': {'match': {'users': []}}} | spec.match.users: Required value
                    {'spec': {'match': {'kinds': 'Pod'}}} | must be a list of strings
                    {'spec': {'match': {'names': [1]}}} | spec.match.names[0]: Invalid value
                    {'spec': {'match': {'names': [null]}}} | spec.match.names[0]: Required value
                    {'spec': {'match': {'names': ['*']}}} | there are no wildcards
                    {'spec': {'match': {'verbs': ['get']}}} | the fault needs one of watch
                    {'spec': {'match': {'verbs': ['watch', 'x']}}} | the verbs are create, delete
                    {'spec': 1} | must be an object
                    {'metadata': {'finalizers': ['a/b']}} | metadata.finalizers: Forbidden
                    {'metadata': {'labels': {'a': 1}}} | must be a map of strings
                    """)
    void aMistakeIsNamed(String patch, String message) {
        Answer refused = api.asUser("PATCH", api.rule("'fault': 'WatchLag'"), patch);

        assertThat(refused.code()).isEqualTo(422);
        assertThat(refused.text("/message")).contains(message);
    }

    @Test
    void aRuleBeginsAnewOnlyWhenItsSpecChanges() {
        String rule = api.rule("'fault': 'InternalError', 'count': 1");
        assertThat(api.asUser("GET", api.maps, "").code()).isEqualTo(500);

        api.admin("PATCH", rule, "{'metadata': {'labels': {'a': 'b'}}}");
        assertThat(api.asUser("GET", api.maps, "").code()).isEqualTo(200);
        assertThat(
                        api.admin("GET", RULES + "?labelSelector=a=b", "")
                                .text("/items/0/status/injected"))
                .isEqualTo("1");
        assertThat(api.admin("GET", RULES + "?labelSelector=a=c", "").body().path("items"))
                .isEmpty();

        api.admin("PATCH", rule, "{'spec': {'fault': 'TooManyRequests', 'count': 2}}");
        assertThat(api.faults(rule)).isEmpty();
        assertThat(api.asUser("GET", api.maps, "").code()).isEqualTo(429);
    }

    @Test
    void aDryRunAndARefusedWriteChangeNothing() {
        String rule = api.rule("'fault': 'InternalError'");
        String name = api.admin("GET", rule, "").text("/metadata/name");

        api.admin("DELETE", rule + "?dryRun=All", "");
        api.admin("PATCH", rule + "?dryRun=All", "{'spec': {'probability': 0}}");
        assertThat(api.asUser("POST", RULES, named(name)).code()).isEqualTo(409);
        assertThat(api.asUser("DELETE", rule, "{'preconditions': {'uid': 'x'}}").code())
                .isEqualTo(409);
        assertThat(api.asUser("PATCH", rule, "{'metadata': {'resourceVersion': '1'}}").code())
                .isEqualTo(409);

        assertThat(api.asUser("GET", api.maps, "").code()).isEqualTo(500);
    }
}

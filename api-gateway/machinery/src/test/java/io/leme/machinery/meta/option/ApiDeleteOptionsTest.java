package io.leme.machinery.meta.option;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiDeleteOptionsTest {
    private static final String INVALID = "DeleteOptions.meta.k8s.io \"\" is invalid: ";

    @Test
    void bodyAndQuerySayTheSame() {
        ApiDeleteOptions expected =
                new ApiDeleteOptions(
                        true, "u", "5", Optional.of(9L), Optional.of(PropagationPolicy.ORPHAN));

        assertThat(
                        fromBody(
                                "{'dryRun':['All'],'gracePeriodSeconds':9,'propagationPolicy':"
                                        + "'Orphan','preconditions':{'uid':'u','resourceVersion':"
                                        + "'5'}}"))
                .isEqualTo(expected);
        assertThat(
                        fromQuery(
                                "dryRun=All",
                                "gracePeriodSeconds=9",
                                "propagationPolicy=Orphan",
                                "uid=u",
                                "resourceVersion=5"))
                .isEqualTo(expected);
        assertThat(fromBody("{}")).isEqualTo(ApiDeleteOptions.DEFAULT);
        assertThat(fromQuery()).isEqualTo(ApiDeleteOptions.DEFAULT);
    }

    @Test
    void aNegativeGracePeriodIsOneSecond() {
        assertThat(fromBody("{'gracePeriodSeconds':-5}").gracePeriodSeconds()).contains(1L);
        assertThat(fromQuery("gracePeriodSeconds=0").gracePeriodSeconds()).contains(0L);
    }

    @ParameterizedTest
    @CsvSource({"true, ORPHAN", "false, BACKGROUND"})
    void theOlderFlagForOrphansIsAPolicyToo(String flag, PropagationPolicy policy) {
        assertThat(fromBody("{'orphanDependents':" + flag + "}").propagation()).contains(policy);
        assertThat(fromQuery("orphanDependents=" + flag).propagation()).contains(policy);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'propagationPolicy':'Later'}|propagationPolicy: Unsupported value: \"Later\":"
                        + " supported values: \"Foreground\", \"Background\", \"Orphan\", \"nil\"",
                "{'propagationPolicy':'Orphan','orphanDependents':true}|propagationPolicy: Invalid"
                        + " value: \"Orphan\": orphanDependents and deletionPropagation cannot be"
                        + " both set",
                "{'dryRun':['Some']}|dryRun: Unsupported value: [\"Some\"]: supported values:"
                        + " \"All\""
            })
    void contradictionsAreInvalid(String body, String why) {
        assertThatThrownBy(() -> fromBody(body)).hasMessage(INVALID + why);
    }

    @Test
    void aGracePeriodIsANumber() {
        assertThatThrownBy(() -> fromQuery("gracePeriodSeconds=soon"))
                .hasMessage("strconv.ParseInt: parsing \"soon\": invalid syntax");
        assertThatThrownBy(() -> fromQuery("gracePeriodSeconds=9999999999999999999"))
                .hasMessage(
                        "strconv.ParseInt: parsing \"9999999999999999999\": value out of range");
    }

    private static ApiDeleteOptions fromQuery(String... parameters) {
        return ApiDeleteOptions.fromQuery(query(parameters));
    }

    /// @param parameters `name=value`
    static QueryParameters query(String... parameters) {
        return name ->
                Arrays.stream(parameters)
                        .filter(each -> each.startsWith(name + "="))
                        .map(each -> each.substring(name.length() + 1))
                        .toList();
    }

    private static ApiDeleteOptions fromBody(String json) {
        return ApiDeleteOptions.fromBody(tree(json));
    }
}

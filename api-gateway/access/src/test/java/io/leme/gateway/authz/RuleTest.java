package io.leme.gateway.authz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleTest {
    @ParameterizedTest
    @CsvSource({
        "pods, pods, true",
        "pods, pods/log, false",
        "pods/log, pods/log, true",
        "pods/log, pods, false",
        "*, pods, true",
        "*, pods/log, true",
        "*/scale, deployments/scale, true",
        "*/scale, deployments, false",
        "*/scale, deployments/status, false",
        "pods/*, pods/log, false"
    })
    void aResourceIsAllowedAsItIsWritten(String written, String asked, boolean allowed) {
        var rule =
                new Rule.OnResources(List.of("get"), List.of("apps"), List.of(written), List.of());

        assertThat(rule.allows(action("get", "apps", asked, "n"))).isEqualTo(allowed);
        assertThat(rule.allows(action("list", "apps", asked, "n"))).isFalse();
        assertThat(rule.allows(action("get", "", asked, "n"))).isFalse();
    }

    @Test
    void namesNarrowARuleToTheirObjects() {
        var rule =
                new Rule.OnResources(
                        List.of("*"), List.of("*"), List.of("secrets"), List.of("one", "two"));

        assertThat(rule.allows(action("get", "", "secrets", "two"))).isTrue();
        assertThat(rule.allows(action("get", "", "secrets", "three"))).isFalse();
        assertThat(rule.allows(action("list", "", "secrets", ""))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "/metrics, /metrics, true",
        "/metrics, /metrics/slis, false",
        "/apis/*, /apis/apps, true",
        "/apis/*, /apis, false",
        "/apis**, /apis/apps, true",
        "/a*/b, /aa/b, false",
        "*, /anything, true"
    })
    void aPathIsAllowedWholeOrByItsBeginning(String written, String asked, boolean allowed) {
        var rule = new Rule.OnPaths(List.of("get"), List.of(written));

        assertThat(rule.allows(new Action.OnPath("get", asked))).isEqualTo(allowed);
        assertThat(rule.allows(new Action.OnPath("post", asked))).isFalse();
    }

    private static Action action(String verb, String group, String resource, String name) {
        String[] parts = resource.split("/");
        return new Action.OnResource(
                verb, group, parts[0], parts.length > 1 ? parts[1] : "", "default", name);
    }
}

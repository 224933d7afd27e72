package io.leme.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.configfile.ConfigFileException;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditPolicyTest {
    private static final String HEAD = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";
    private static final Optional<User> KIM = Optional.of(new User("kim", "", List.of("a", "b")));

    @TempDir Path folder;

    /// A target is a path, or `GROUP,RESOURCE,SUBRESOURCE,NAMESPACE,NAME`.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    users: [kim] | /a                | true
                    users: [lee] | /a                | false
                    userGroups: [c, b] | /a                | true
                    userGroups: [c] | /a                | false
                    verbs: [list] | /a                | false
                    verbs: ["*"] | /a                | false
                    nonResourceURLs: [/a] | /a/b              | false
                    nonResourceURLs: [/b, "/a*"] | /a/b              | true
                    nonResourceURLs: ["/a/*"] | /a                | false
                    nonResourceURLs: ["*"] | /a                | true
                    nonResourceURLs: ["*"] | ,pods,,n,p        | false
                    namespaces: [""] | /a                | false
                    namespaces: [""] | ,nodes,,,p        | true
                    namespaces: [""] | ,pods,,n,p        | false
                    resources: [{}] | ,pods,log,n,p     | true
                    resources: [{}] | apps,sets,,n,p    | false
                    resources: [{group: "*"}] | apps,sets,,n,p    | true
                    resources: [{resources: [pods]}] | ,pods,,n,p        | true
                    resources: [{resources: [pods]}] | ,pods,log,n,p     | false
                    resources: [{resources: [pods/log]}] | ,pods,log,n,p     | true
                    resources: [{resources: [pods/log]}] | ,pods,,n,p        | false
                    resources: [{resources: [pods/log]}] | ,jobs,log,n,p     | false
                    resources: [{resources: ["pods/*"]}] | ,pods,,n,p        | true
                    resources: [{resources: ["pods/*"]}] | ,pods,log,n,p     | true
                    resources: [{resources: ["pods/*"]}] | ,pod,log,n,p      | false
                    resources: [{resources: ["*/log"]}] | ,pods,log,n,p     | true
                    resources: [{resources: ["*/log"]}] | ,pods,,n,p        | false
                    resources: [{resources: ["*/*"]}] | ,pods,log,n,p     | false
                    resources: [{resources: ["*"]}] | ,pods,log,n,p     | true
                    resources: [{resources: [a], resourceNames: [p]}] | ,a,,n,p          | true
                    resources: [{resources: [a], resourceNames: [p]}] | ,a,,n,           | false
                    namespaces: [m], resources: [{}] | ,pods,,n,p        | false
                    """)
    void aRuleMatchesAsInKubernetes(String rule, String target, boolean matches)
            throws IOException {
        AuditPolicy policy = read(HEAD + "rules: [{level: Request, " + rule + "}]");

        assertThat(policy.scopeOf(KIM, get(target)).level())
                .isEqualTo(matches ? AuditLevel.REQUEST : AuditLevel.NONE);
    }

    @Test
    void theFirstRuleAppliesWithWhatThePolicySaysForAll() throws IOException {
        AuditPolicy policy =
                read(
                        HEAD
                                + """
                                omitStages: [Panic]
                                omitManagedFields: true
                                unknown: ignored
                                rules:
                                - {level: Request, users: [kim], omitManagedFields: false}
                                - {level: Metadata, omitStages: [RequestReceived]}
                                """);

        assertThat(policy.scopeOf(KIM, get("/a")))
                .isEqualTo(
                        new AuditPolicy.Scope(AuditLevel.REQUEST, Set.of(AuditStage.PANIC), false));
        assertThat(policy.scopeOf(Optional.empty(), get("/a")))
                .isEqualTo(
                        new AuditPolicy.Scope(
                                AuditLevel.METADATA,
                                Set.of(AuditStage.PANIC, AuditStage.REQUEST_RECEIVED),
                                true));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    [] | rules: Required value: loaded illegal
                    [{}] | rules[0].level: Required value
                    [{level: All}] | rules[0].level: Unsupported value: "All"
                    [{level: None, users: kim}] | rules[0].users: Invalid value: must be a list
                    [{level: None, omitStages: [Late]}] | omitStages[0]: Invalid value: "Late"
                    [{level: None, nonResourceURLs: [a]}] | must begin with a
                    [{level: None, nonResourceURLs: [/*a]}] | must be the final character
                    [{level: None, nonResourceURLs: [/a], namespaces: [n]}] | to both
                    [{level: None, resources: [{group: apps/v1}]}] | resources[0].group: Invalid
                    [{level: None, resources: [{resourceNames: [a]}]}] | at least one resource
                    """)
    void aMistakeIsReportedWithItsLineAndField(String rules, String message) {
        assertThatThrownBy(() -> read(HEAD + "rules: " + rules))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("policy.yaml: line 3: ", message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {level: None, resources: [{group: g}]}, {level: Metadata} | true
                    {level: Metadata, users: [lee]} | true
                    {level: Metadata, users: [kim]} | false
                    {level: Request, resources: [{group: g, resourceNames: [x], \
                    resources: [r]}]} | false
                    {level: Request, resources: [{group: h, resourceNames: [x], \
                    resources: [r]}]} | true
                    """)
    void noNameIsIgnoredWhileARuleMayRecordOne(String rules, boolean ignored) throws IOException {
        AuditPolicy policy = read(HEAD + "rules: [" + rules + "]");

        assertThat(policy.ignoresAllNames(KIM.orElseThrow(), get("g,r,,space,")))
                .isEqualTo(ignored);
    }

    @Test
    void aRemovedVersionIsRefused() {
        assertThatThrownBy(() -> read("apiVersion: audit.k8s.io/v1beta1\nrules: [{level: None}]"))
                .hasMessageContaining("apiVersion: Unsupported value");
    }

    private AuditPolicy read(String text) throws IOException {
        return AuditPolicyFile.read(Files.writeString(folder.resolve("policy.yaml"), text));
    }

    private static AuditedRequest get(String target) {
        String[] parts = target.split(",", -1);
        Optional<AuditedObject> object =
                parts.length == 1
                        ? Optional.empty()
                        : Optional.of(
                                new AuditedObject(
                                        new GroupVersionResource(parts[0], "v1", parts[1]),
                                        parts[2],
                                        parts[3],
                                        parts[4]));
        return new AuditedRequest("id", target, target, "get", object, List.of(), "", false);
    }
}

package io.leme.gateway.admission.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.machinery.meta.release.Features;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The forms of `--admission-control-config-file`, and its mistakes.
class AdmissionConfigurationTest {
    private static final String HEAD =
            "apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n";
    private static final Map<String, String> TYPES =
            Map.of(
                    "PodSecurity",
                            "pod-security.admission.config.k8s.io/v1, kind:"
                                    + " PodSecurityConfiguration",
                    "EventRateLimit",
                            "eventratelimit.admission.k8s.io/v1alpha1, kind: Configuration",
                    "ResourceQuota", "resourcequota.admission.k8s.io/v1beta1, kind: Configuration",
                    "PodTolerationRestriction",
                            "podtolerationrestriction.admission.k8s.io/v1alpha1, kind:"
                                    + " Configuration",
                    "MutatingAdmissionWebhook",
                            "apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration");

    @TempDir Path folder;

    @Test
    void aSectionMayBeInAFileBesideTheConfiguration() throws IOException {
        Files.writeString(
                folder.resolve("pods.json"),
                """
                {"apiVersion": "pod-security.admission.config.k8s.io/v1alpha1",
                 "kind": "PodSecurityConfiguration", "defaults": {"warn": "baseline"}}
                """);

        var read =
                read(
                        """
                        apiVersion: apiserver.k8s.io/v1alpha1
                        kind: AdmissionConfiguration
                        plugins:
                        - {name: PodSecurity, path: pods.json, configuration: null}
                        - {name: EventRateLimit, path: not-read}
                        """,
                        "PodSecurity");

        assertThat(read.podSecurity().warn()).hasToString("baseline:latest");
        assertThat(read.unused()).containsExactly("EventRateLimit");
    }

    @Test
    void aFileWithoutAKindIsTheSectionOfItsPlugin() throws IOException {
        var read = read("podNodeSelectorPluginConfig: {a: b=c}", "PodNodeSelector");

        assertThat(read.nodeSelectors()).isEqualTo(Map.of("a", Map.of("b", "c")));
    }

    @Test
    void aPluginThatNeedsASectionDoesNotStartWithoutOne() {
        var settings = new AdmissionSettings(Set.of(BuiltInPlugin.EVENT_RATE_LIMIT), true);

        assertThatThrownBy(() -> AdmissionConfiguration.read(settings, Features.STANDARD))
                .hasMessage(
                        "--admission-control-config-file: the admission plugin EventRateLimit is"
                                + " on, and needs a configuration");
        assertThatThrownBy(() -> read(HEAD, "ImagePolicyWebhook"))
                .hasMessageContaining("ImagePolicyWebhook is on");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    plugin: [] | line 3: plugin: Forbidden: unknown field
                    plugins: [{name: PodSecurty}] | plugins[0].name: Invalid value: "PodSecurty"
                    plugins: [{name: PodSecurity}, {name: PodSecurity}] | plugins[1].name: Duplicate
                    plugins: [{name: PodSecurity, path: gone}] | gone does not exist
                    plugins: [{name: PodSecurity, configuration: {}}] | configuration.kind: Required
                    plugins: [{name: PodSecurity, configuration: a}] | must be an object
                    plugins: [{name: PodSecurity, path: a.yaml}] | kind: Unsupported value
                    """)
    void mistakesOfTheFileAreNamed(String text, String error) {
        assertThatThrownBy(() -> read(HEAD + text, "PodSecurity"))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    PodSecurity | default: {} | default: Forbidden: unknown field
                    PodSecurity | defaults: {enforce: strict} \
                        | defaults.enforce: Invalid value: "strict"
                    PodSecurity | defaults: {warn-version: '1.3'} | must be "latest" or "v1.x"
                    PodSecurity | exemptions: {usernames: ['']} | exemptions.usernames[0]: Required
                    PodSecurity | exemptions: {namespaces: [A]} | exemptions.namespaces[0]: Invalid
                    PodSecurity | exemptions: {runtimeClasses: a} | must be a list
                    EventRateLimit | limits: [] | limits: Required
                    EventRateLimit | limits: [{type: Node, qps: 1, burst: 1}] \
                        | type: Unsupported value
                    EventRateLimit | limits: [{type: User, qps: 0.5, burst: 1}] | must be an integer
                    EventRateLimit | limits: [{type: User, qps: 1}] | burst: Invalid value
                    ResourceQuota | limitedResources: [{matchContains: [a]}] | resource: Required
                    ResourceQuota \
                        | limitedResources: [{resource: a, matchScopes: [{scopeName: B}]}] \
                        | scopeName: Unsupported value
                    PodTolerationRestriction | whitelist: [{value: a}] | operator must be Exists
                    PodTolerationRestriction | default: [{key: a, tolerationSeconds: 1}] \
                        | 'NoExecute'
                    PodNodeSelector | podNodeSelectorPluginConfig: {a: b} | invalid selector
                    PodNodeSelector | podNodeSelectorPluginConfig: {clusterDefault: a=b} \
                        | is neither
                    ImagePolicyWebhook | imagePolicy: {} | kubeConfigFile: Required
                    ImagePolicyWebhook | imagePolicy: {kubeConfigFile: a, allowTTL: 1801} \
                        | -1 and 1800
                    MutatingAdmissionWebhook | kubeConfigFile: a.yaml \
                        | must be an absolute file path
                    MutatingAdmissionWebhook | staticManifestsDir: /dev/null | must be a directory
                    """)
    void mistakesOfASectionAreNamed(String plugin, String fields, String error) {
        String type = TYPES.containsKey(plugin) ? "apiVersion: " + TYPES.get(plugin) + ", " : "";
        String text =
                HEAD
                        + "plugins:\n- {name: %s, configuration: {%s%s}}"
                                .formatted(plugin, type, fields);

        assertThatThrownBy(() -> read(text, plugin))
                .isInstanceOf(ConfigFileException.class)
                .hasMessageContainingAll("a.yaml: line 4: plugins[0].configuration.", error);
    }

    private AdmissionConfiguration read(String text, String plugin) throws IOException {
        Path file = Files.writeString(folder.resolve("a.yaml"), text);
        return AdmissionConfiguration.read(
                new AdmissionSettings(
                        Set.of(BuiltInPlugin.named(plugin).orElseThrow()),
                        true,
                        Optional.of(file),
                        0,
                        0),
                Features.STANDARD);
    }
}

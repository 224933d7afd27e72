package io.leme.gateway.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.admission.ClientRequests;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.AdmissionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.status.ApiErrors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Requests to namespaces with Pod Security labels. The messages are those of kube-apiserver 1.36.8
/// for the same requests.
class PodSecurityAdmissionTest extends AdmissionFixture {
    private static final String PLAIN = "{'containers':[{'name':'a','image':'i'}]}";
    private static final String ON_HOST =
            "{'containers':[{'name':'a','image':'i'}],'hostNetwork':true}";
    private static final String REFUSED =
            " is forbidden: violates PodSecurity \"baseline:latest\": host namespaces"
                    + " (hostNetwork=true)";
    private static final String ESCALATES =
            "allowPrivilegeEscalation != false (container \"a\" must set"
                    + " securityContext.allowPrivilegeEscalation=false), runAsNonRoot != true"
                    + " (pod or container \"a\" must set securityContext.runAsNonRoot=true)";

    private boolean lookupsFail;
    private final AtomicLong nanoTime = new AtomicLong();

    @BeforeEach
    void start() {
        var plugin =
                new PodSecurityAdmission(
                        new CatalogLookup(this::readable),
                        PodSecurityConfiguration.NONE,
                        KubernetesRelease.NEWEST,
                        new AdmissionMetrics(new RequestMetrics(() -> 0)),
                        nanoTime::get);
        use(new ClientRequests(plugin));
        send("namespaces", "", "{'metadata':{'name':'n'}}");
    }

    @Test
    void aPodThatViolatesTheEnforcedStandardIsRefused() {
        label("'enforce':'baseline','warn':'restricted','warn-version':'v1.10'");

        assertRefused(403, "pods \"p\"" + REFUSED, () -> pod("p", ON_HOST));
        assertThat(warnings).isEmpty();

        pod("p", PLAIN);
        assertThat(warnings)
                .containsExactly("would violate PodSecurity \"restricted:v1.10\": " + ESCALATES);
    }

    /// The standards are those of enforce, audit and warn.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'enforce':'baseline' | baseline:latest privileged:latest baseline:latest
                    'enforce':'restricted','enforce-version':'v1.9' \
                        | restricted:v1.9 privileged:latest restricted:v1.9
                    'enforce':'baseline','enforce-version':'v1.9','warn-version':'v1.30' \
                        | baseline:v1.9 privileged:latest baseline:v1.30
                    'enforce':'baseline','enforce-version':'v1.9','warn-version':'new' \
                        | baseline:v1.9 privileged:latest baseline:latest
                    'enforce':'restricted','warn':'privileged' \
                        | restricted:latest privileged:latest privileged:latest
                    'enforce':'baseline','enforce-version':'v1.9','warn':'restricted' \
                        | baseline:v1.9 privileged:latest restricted:latest
                    'enforce':'baseline','warn':'no' \
                        | baseline:latest privileged:latest privileged:latest
                    'enforce':'no','audit':'no' \
                        | restricted:latest privileged:latest privileged:latest
                    'enforce-version':'v1.9','audit':'baseline' \
                        | privileged:v1.9 baseline:latest privileged:latest
                    """)
    void modesWithoutValidLabelsHaveDefaults(String given, String expected) {
        var standards =
                NamespaceStandards.of(
                        tree("{'metadata':{'labels':{" + labels(given) + "}}}"),
                        PodSecurityConfiguration.NONE);

        assertThat(standards.enforce() + " " + standards.audit() + " " + standards.warn())
                .isEqualTo(expected);
    }

    @Test
    void containersThatProbeOtherHostsAreNamedInAlphabeticalOrder() {
        label("'enforce':'baseline'");
        String container =
                "{'name':'%s','image':'i','startupProbe':{'tcpSocket':{'host':'h','port':1}}}";

        assertRefused(
                403,
                "pods \"p\" is forbidden: violates PodSecurity \"baseline:latest\":"
                        + " probe or lifecycle host (containers \"a\", \"b\" use probe or"
                        + " lifecycle host \"h\")",
                () ->
                        pod(
                                "p",
                                "{'containers':[%s,%s]}"
                                        .formatted(
                                                container.formatted("b"),
                                                container.formatted("a"))));
    }

    @Test
    void theGatewayItselfIsNeverRefused() {
        label("'enforce':'restricted'");

        var pods = find("pods");
        pods.create(
                RequestContext.GATEWAY,
                "n",
                tree("{'metadata':{'name':'p'},'spec':" + ON_HOST + "}"),
                WriteOptions.DEFAULT);

        assertThat(names(pods.list("n", ListOptions.ALL))).containsExactly("p");
    }

    @Test
    void anExistingPodCanBeChangedUnlessTheChangeMatters() {
        pod("p", ON_HOST);
        pod("q", PLAIN);
        label("'enforce':'baseline'");
        String image = "{'spec':{'containers':[{'name':'a','image':'j'}]}}";
        String debugger = "{'spec':{'ephemeralContainers':[{'name':'z','image':'j'%s}]}}";

        patch("pods", "p", "", "{'metadata':{'labels':{'x':'y'}}}");
        patch(
                "pods",
                "p",
                "",
                "{'metadata':{'annotations':{'seccomp.security.alpha.kubernetes.io/pod':"
                        + "'unconfined'}}}");
        patch("pods", "p", "status", "{'status':{'phase':'Running'}}");
        assertRefused(403, "pods \"p\"" + REFUSED, () -> patch("pods", "p", "", image));
        assertRefused(
                403,
                "pods \"p\"" + REFUSED,
                () -> patch("pods", "p", "ephemeralcontainers", debugger.formatted("")));
        patch("pods", "q", "", image);
        assertRefused(
                403,
                "pods \"q\" is forbidden: violates PodSecurity \"baseline:latest\": privileged"
                        + " (container \"z\" must not set securityContext.privileged=true)",
                () ->
                        patch(
                                "pods",
                                "q",
                                "ephemeralcontainers",
                                debugger.formatted(",'securityContext':{'privileged':true}")));
        patch("pods", "q", "ephemeralcontainers", debugger.formatted(""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "apps|deployments|'selector':{'matchLabels':{'a':'b'}},'template':%s",
                "apps|daemonsets|'selector':{'matchLabels':{'a':'b'}},'template':%s",
                "apps|replicasets|'selector':{'matchLabels':{'a':'b'}},'template':%s",
                "apps|statefulsets|'selector':{'matchLabels':{'a':'b'}},'template':%s",
                "batch|jobs|'template':%s",
                "batch|cronjobs|'schedule':'* * * * *','jobTemplate':{'spec':{'template':%s}}",
                "\"\"|replicationcontrollers|'selector':{'a':'b'},'template':%s"
            })
    void aTemplateForForbiddenPodsIsWarnedOf(String group, String plural, String spec) {
        label("'enforce':'baseline'");
        String policy = group.equals("batch") ? ",'restartPolicy':'Never'}" : "}";
        String template =
                "{'metadata':{'labels':{'a':'b'}},'spec':"
                        + ON_HOST.substring(0, ON_HOST.length() - 1)
                        + policy
                        + "}";

        find(plural)
                .create(
                        anna,
                        "n",
                        tree(
                                "{'metadata':{'name':'w'},'spec':{%s}}"
                                        .formatted(spec.formatted(template))),
                        WriteOptions.DEFAULT);

        assertThat(warnings)
                .containsExactly(
                        "would violate PodSecurity \"baseline:latest\": host namespaces"
                                + " (hostNetwork=true)");
    }

    @Test
    void aStricterStandardWarnsOfExistingPods() {
        for (String name : List.of("b", "a", "c")) {
            pod(name, ON_HOST);
        }
        pod("d", PLAIN);

        label("'warn':'baseline'");
        assertThat(warnings).isEmpty();
        label("'enforce':'restricted'");
        String rest =
                "allowPrivilegeEscalation != false, unrestricted capabilities,"
                        + " runAsNonRoot != true, seccompProfile";
        assertThat(warnings)
                .containsExactly(
                        "existing pods in namespace \"n\" violate the new PodSecurity enforce level"
                                + " \"restricted:latest\"",
                        "a (and 2 other pods): host namespaces, " + rest,
                        "d: " + rest);
        warnings.clear();
        label("'enforce':'baseline'");
        assertThat(warnings).isEmpty();
        label("'enforce-version':'v1.7'");
        assertThat(warnings).hasSize(2);
    }

    @Test
    void checksOfExistingPodsEndAfterASecond() {
        pod("a", ON_HOST);
        pod("b", ON_HOST);
        var pods =
                new ExistingPods(
                        "n",
                        new CatalogLookup(() -> catalog)
                                .all(resource("", "pods").definition().resource(), "n"),
                        PodSecurityConfiguration.NONE.exemptions(),
                        KubernetesRelease.NEWEST,
                        () -> nanoTime.getAndAdd(600_000_000));

        assertThat(pods.warnings(new SecurityStandard(SecurityLevel.BASELINE, 0)))
                .containsExactly(
                        "new PodSecurity enforce level only checked against the first 1 of 2"
                                + " existing pods",
                        "existing pods in namespace \"n\" violate the new PodSecurity enforce level"
                                + " \"baseline:v1.0\"",
                        "a: host namespaces");
    }

    @Test
    void theFirstPodOfEachControllerIsCheckedBeforeTheOthers() {
        String pod =
                "{'metadata':{'name':'%s','ownerReferences':[{'uid':'%<s','controller':true}]},"
                        + "'spec':%s}";
        List<ObjectNode> pods =
                new ArrayList<>(Collections.nCopies(3000, tree(pod.formatted("many", "{}"))));
        pods.add(tree(pod.formatted("last", ON_HOST)));

        assertThat(
                        new ExistingPods(
                                        "n",
                                        pods,
                                        PodSecurityConfiguration.NONE.exemptions(),
                                        KubernetesRelease.NEWEST,
                                        () -> 0)
                                .warnings(new SecurityStandard(SecurityLevel.BASELINE, 0)))
                .startsWith(
                        "new PodSecurity enforce level only checked against the first 3000 of 3001"
                                + " existing pods")
                .endsWith("last: host namespaces");
    }

    @Test
    void aLookupThatFailsRefusesPodsAlone() {
        lookupsFail = true;

        label("'enforce':'baseline'");
        send("podtemplates", "n", "{'metadata':{'name':'t'},'template':{'spec':" + ON_HOST + "}}");

        assertRefused(503, "unreadable", () -> pod("p", PLAIN));
        assertThat(warnings)
                .containsExactly(
                        "failed to list pods while checking new PodSecurity enforce level");
    }

    @Test
    void aPodTemplateObjectIsWarnedOfToo() {
        label("'warn':'baseline'");

        send("podtemplates", "n", "{'metadata':{'name':'t'},'template':{'spec':" + ON_HOST + "}}");

        assertThat(warnings).singleElement().asString().endsWith("(hostNetwork=true)");
    }

    @Test
    void invalidLabelsAreRefused() {
        String level = "must be one of privileged, baseline, restricted";
        String version = "must be \"latest\" or \"v1.x\"";
        String path = "metadata.labels[pod-security.kubernetes.io/";

        assertRefused(
                422,
                "Namespace \"n\" is invalid: "
                        + path
                        + "enforce]: Invalid value: \"Baseline\": "
                        + level,
                () -> label("'enforce':'Baseline'"));
        assertRefused(
                422,
                "Namespace \"m\" is invalid: [%senforce-version]: Invalid value: \"v1.01\": %s, "
                                .formatted(path, version)
                        + "%saudit]: Invalid value: \"\": %s, ".formatted(path, level)
                        + "%swarn-version]: Invalid value: \"v2.0\": %s]".formatted(path, version),
                () ->
                        send(
                                "namespaces",
                                "",
                                "{'metadata':{'name':'m','labels':{"
                                        + labels(
                                                "'enforce-version':'v1.01','audit':'',"
                                                        + "'warn-version':'v2.0'")
                                        + "}}}"));
    }

    @Test
    void invalidLabelsOfAnOldNamespaceForbidAllButRestrictedPods() {
        createIn(
                resource("", "namespaces"),
                "",
                "{'metadata':{'name':'old','labels':{" + labels("'enforce':'no','warn':'no'}}}"));

        patch("namespaces", "old", "", "{'metadata':{'labels':{'x':'y'}}}");
        assertRefused(
                403,
                "pods \"p\" is forbidden: violates PodSecurity \"restricted:v1.7\": runAsNonRoot !="
                        + " true (pod or container \"a\" must set"
                        + " securityContext.runAsNonRoot=true)",
                () -> {
                    patch(
                            "namespaces",
                            "old",
                            "",
                            "{'metadata':{'labels':{" + labels("'enforce-version':'v1.7'") + "}}}");
                    send("pods", "old", "{'metadata':{'name':'p'},'spec':" + PLAIN + "}");
                });
    }

    private ResourceCatalog readable() {
        if (lookupsFail) {
            throw ApiErrors.serviceUnavailable("unreadable");
        }
        return catalog;
    }

    private void label(String labels) {
        patch("namespaces", "n", "", "{'metadata':{'labels':{" + labels(labels) + "}}}");
    }

    /// Puts the prefix before the keys.
    private static String labels(String labels) {
        return labels.replaceAll("'([a-z-]+)':", "'pod-security.kubernetes.io/$1':");
    }

    private void pod(String name, String spec) {
        send("pods", "n", "{'metadata':{'name':'%s'},'spec':%s}".formatted(name, spec));
    }

    private void send(String plural, String namespace, String json) {
        find(plural).create(anna, namespace, tree(json), WriteOptions.DEFAULT);
    }

    private void patch(String plural, String name, String subresource, String json) {
        Resource resource = find(plural);
        resource.patch(
                anna,
                new NamespacedName(resource.definition().namespaced() ? "n" : "", name),
                subresource,
                new PatchReader(schemas)
                        .read(
                                PatchType.STRATEGIC_MERGE_PATCH,
                                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                                resource.definition().kind()),
                WriteOptions.DEFAULT);
    }
}

package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.node.MirrorPodCredentials;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the plugins for accounts, priorities, images, tolerations, limits and resizes refuse.
class PluginRefusalsTest extends PluginFixture {
    private static final String BOUND = "'spec':{'nodeName':'n'," + container("1") + "}";
    private static final String MIRROR =
            "'metadata':{'annotations':{'kubernetes.io/config.mirror':''}},"
                    + "'spec':{'nodeName':'n',%s,"
                    + container("1")
                    + "}";

    @Test
    void thereIsOneDefaultPriorityClass() {
        enable(new PodPriority(lookup));
        add("priorityclasses", "a", "'value':1,'globalDefault':true");
        add("priorityclasses", "b", "'value':2");

        assertThatThrownBy(() -> add("priorityclasses", "c", "'value':3,'globalDefault':true"))
                .hasMessageEndingWith(
                        "PriorityClass a is already marked as default. Only one default can exist");
        assertThatThrownBy(() -> change("priorityclasses/b", "'globalDefault':true"))
                .hasMessageContaining("already marked");
        change("priorityclasses/a", "'description':'still the default'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'serviceAccountName':'a'|reference service accounts",
                "'serviceAccount':'a'|reference service accounts",
                "'volumes':[{'name':'v','projected':{'sources':[{'serviceAccountToken':"
                        + "{'path':'t'}}]}}]|use ServiceAccountToken volume projections",
                "'imagePullSecrets':[{'name':'s'}]|reference secrets",
                "'volumes':[{'name':'v','secret':{'secretName':'s'}}]|reference secrets",
                "'initContainers':[{'name':'i','image':'i','envFrom':[{'secretRef':{'name':'s'}}]}]"
                        + "|reference secrets"
            })
    void aMirrorPodGetsNoCredentials(String field, String what) {
        enable(new ServiceAccountAdmission(lookup, () -> {}, new Random(7)));
        enable(new MirrorPodCredentials());

        assertThatThrownBy(() -> add("pods", "p", MIRROR.formatted(field)))
                .hasMessageEndingWith("a mirror pod may not " + what);
    }

    @Test
    void aMirrorPodNeedsNoAccountAndTakesNoEphemeralContainer() {
        enable(new ServiceAccountAdmission(lookup, () -> {}, new Random(7)));
        enable(new MirrorPodCredentials());
        add("pods", "p", MIRROR.formatted("'hostNetwork':true"));
        String debugger = "'spec':{'ephemeralContainers':[{'name':'e','image':'i'}]}";

        assertThatThrownBy(() -> change("pods/p/ephemeralcontainers", debugger))
                .hasMessageContaining("static pods do not support ephemeral containers");
    }

    @Test
    void aPodPreemptsAsItsClassSays() {
        enable(new PodPriority(lookup));
        add("priorityclasses", "a", "'value':1,'preemptionPolicy':'Never'");
        String pod =
                "'spec':{'priorityClassName':'a','preemptionPolicy':'%s'," + container("1") + "}";

        add("pods", "p", pod.formatted("Never"));
        assertThatThrownBy(() -> add("pods", "q", pod.formatted("PreemptLowerPriority")))
                .hasMessageContaining("priority admission controller computed Never");
    }

    @Test
    void onlyTheRequestOfAClaimIsBounded() {
        enable(new LimitRanger(lookup));
        add(
                "limitranges",
                "r",
                "'spec':{'limits':[{'type':'PersistentVolumeClaim','max':{'storage':'2Gi'}}]}");
        String claim =
                "'spec':{'accessModes':['ReadWriteOnce'],'resources':"
                        + "{'requests':{'storage':'%s'},'limits':{'storage':'9Gi'}}}";

        add("persistentvolumeclaims", "a", claim.formatted("2Gi"));
        assertThatThrownBy(() -> add("persistentvolumeclaims", "b", claim.formatted("3Gi")))
                .hasMessageEndingWith("is 2Gi, but request is 3Gi");
    }

    @Test
    void imagesArePulledWhateverALaterPluginSays() {
        enable(new AlwaysPullImages());
        add("pods", "p", BOUND);
        enable(
                new AdmissionPlugin() {
                    @Override
                    public void mutate(AdmissionRequest request) {
                        Objects.requireNonNull(request.object())
                                .withObject("/spec/containers/0")
                                .put("imagePullPolicy", "Never");
                    }
                });

        assertThatThrownBy(() -> add("pods", "q", BOUND))
                .hasMessageContaining(
                        "spec.containers[0].imagePullPolicy: Unsupported value: \"Never\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "7", "[1]", "[] []"})
    void aBrokenListOfAllowedTolerationsAllowsNoPod(String list) {
        enable(
                new PodTolerationRestriction(
                        lookup, PodTolerationRestriction.ClusterTolerations.NONE));
        annotate("tolerationsWhitelist", list);

        assertThatThrownBy(() -> add("pods", "p", BOUND))
                .hasMessageContaining("tolerationsWhitelist of the namespace is no");
    }

    @Test
    void aBrokenNodeSelectorAllowsNoPod() {
        enable(new PodNodeSelector(lookup, Map.of()));
        annotate("node-selector", "zone!=a");

        assertThatThrownBy(() -> add("pods", "p", BOUND)).hasMessageContaining("invalid selector");
    }

    @Test
    void aPodGrowsOnlyAsFarAsItsNodeCanHoldIt() {
        enable(NodeResizeSupport.ofCapacity(lookup));
        add("pods", "p", BOUND);
        assertThatThrownBy(() -> resize("2")).hasMessageEndingWith("node \"n\" not found");

        add("nodes", "n", "'status':{'allocatable':{'cpu':'2'}}");
        assertThatThrownBy(() -> resize("2500m"))
                .hasMessageEndingWith("cpu, requested: 2500, allocatable: 2000");
        resize("2");

        change("nodes/n", "'metadata':{'labels':{'kubernetes.io/os':'windows'}}");
        assertThatThrownBy(() -> resize("1")).hasMessageContaining("only supported on linux nodes");
    }

    @Test
    void aPodIsResizedAsAWholeOnlyOnANodeThatDeclaresIt() {
        enable(NodeResizeSupport.ofFeatures(lookup));
        add("nodes", "n", "");
        add(
                "pods",
                "p",
                "'spec':{'nodeName':'n','resources':%s,%s}".formatted(cpu("3"), container("1")));
        String larger = "'spec':{'resources':" + cpu("4") + "}";

        resize("2");
        assertThatThrownBy(() -> change("pods/p/resize", larger))
                .hasMessageContaining("requires features InPlacePodLevelResourcesVerticalScaling");
        change(
                "nodes/n/status",
                "'status':{'declaredFeatures':['InPlacePodLevelResourcesVerticalScaling']}");
        change("pods/p/resize", larger);
    }

    private void resize(String cpu) {
        change("pods/p/resize", "'spec':{" + container(cpu) + "}");
    }

    private void annotate(String name, String value) {
        change(
                "namespaces/default",
                "'metadata':{'annotations':{'scheduler.alpha.kubernetes.io/%s':'%s'}}"
                        .formatted(name, value));
    }
}

package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodAdmissionTest {
    private final Map<String, ObjectNode> objects =
            new HashMap<>(Map.of("namespaces/n", tree("{}")));
    private final ObjectLookup lookup = new MapLookup(objects);

    @Test
    void aPodGetsTheDefaultAccountAndItsPullSecrets() {
        objects.put("serviceaccounts/n/default", tree("{'imagePullSecrets':[{'name':'s'}]}"));

        ObjectNode pod = admitted(accounts(() -> {}), "{}");

        assertThat(pod.at("/spec/serviceAccountName").asText()).isEqualTo("default");
        assertThat(pod.at("/spec/imagePullSecrets/0/name").asText()).isEqualTo("s");
    }

    @Test
    void aPodWaitsForTheDefaultAccountOfAYoungNamespace() {
        ServiceAccountAdmission plugin =
                accounts(() -> objects.put("serviceaccounts/n/default", tree("{}")));

        assertThat(admitted(plugin, "{}").at("/spec/serviceAccountName").asText())
                .isEqualTo("default");
    }

    @Test
    void theContainersOfAPodCanReachTheApi() {
        objects.put("serviceaccounts/n/default", tree("{}"));
        String own = "/var/run/secrets/kubernetes.io/serviceaccount";

        ObjectNode pod =
                admitted(
                        accounts(() -> {}),
                        "{'initContainers':[{'name':'i'}],'containers':[{'name':'a','volumeMounts':"
                                + "[{'name':'x','mountPath':'/x'}]},{'name':'b','volumeMounts':"
                                + "[{'name':'own','mountPath':'"
                                + own
                                + "'}]}]}");

        String name = pod.at("/spec/volumes/0/name").asText();
        assertThat(name).matches("kube-api-access-[a-z0-9]{5}");
        assertThat(pod.at("/spec/volumes/0/projected"))
                .isEqualTo(
                        tree(
                                "{'sources':[{'serviceAccountToken':{'expirationSeconds':3607,"
                                        + "'path':'token'}},{'configMap':{'name':"
                                        + "'kube-root-ca.crt','items':[{'key':'ca.crt','path':"
                                        + "'ca.crt'}]}},{'downwardAPI':{'items':[{'path':"
                                        + "'namespace','fieldRef':{'apiVersion':'v1','fieldPath':"
                                        + "'metadata.namespace'}}]}}],'defaultMode':420}"));
        assertThat(pod.at("/spec/initContainers/0/volumeMounts/0"))
                .isEqualTo(
                        tree(
                                "{'name':'%s','readOnly':true,'mountPath':'%s'}"
                                        .formatted(name, own)));
        assertThat(pod.at("/spec/containers/0/volumeMounts/1/name").asText()).isEqualTo(name);
        assertThat(pod.at("/spec/containers/1/volumeMounts")).hasSize(1);
    }

    @Test
    void aPodOrItsAccountMayDoWithoutAToken() {
        objects.put("serviceaccounts/n/default", tree("{'automountServiceAccountToken':false}"));
        String containers = "'containers':[{'name':'a'}]}";

        assertThat(admitted(accounts(() -> {}), "{" + containers).at("/spec/volumes")).isEmpty();
        assertThat(
                        admitted(
                                        accounts(() -> {}),
                                        "{'automountServiceAccountToken':true," + containers)
                                .at("/spec/volumes"))
                .hasSize(1);
    }

    @Test
    void anAccountThatIsNotThereIsRefused() {
        assertThatThrownBy(() -> admitted(accounts(() -> {}), "{'serviceAccountName':'robot'}"))
                .hasMessage(
                        "pods \"p\" is forbidden: error looking up service account n/robot:"
                                + " serviceaccount \"robot\" not found");
    }

    @Test
    void theNamespaceIsNamedWhereItIsWhyTheAccountIsMissing() {
        objects.put(
                "namespaces/n", tree("{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'}}"));
        assertThatThrownBy(() -> admitted(accounts(() -> {}), "{}"))
                .hasMessageEndingWith("because it is being terminated");

        objects.remove("namespaces/n");
        assertThatThrownBy(() -> admitted(accounts(() -> {}), "{}"))
                .hasMessage("namespaces \"n\" not found");
    }

    @Test
    void aPodHasTheNumberOfItsClass() {
        objects.put(
                "priorityclasses/high",
                tree("{'metadata':{'name':'high'},'value':7,'preemptionPolicy':'Never'}"));

        ObjectNode pod = admitted(new PodPriority(lookup), "{'priorityClassName':'high'}");

        assertThat(pod.at("/spec/priority").asInt()).isEqualTo(7);
        assertThat(pod.at("/spec/preemptionPolicy").asText()).isEqualTo("Never");
        assertThatThrownBy(() ->
                        admitted(
                                new PodPriority(lookup),
                                "{'priorityClassName':'high','priority':8}"))
                .hasMessageContaining("the integer value of priority (8) must not be provided");
        assertThatThrownBy(() -> admitted(new PodPriority(lookup), "{'priorityClassName':'no'}"))
                .hasMessage("pods \"p\" is forbidden: no PriorityClass with name no was found");
    }

    @Test
    void withoutAClassTheDefaultOneCountsOrNone() {
        assertThat(admitted(new PodPriority(lookup), "{}").at("/spec/priority").asInt()).isZero();

        objects.put(
                "priorityclasses/usual",
                tree("{'metadata':{'name':'usual'},'value':3,'globalDefault':true}"));

        ObjectNode pod = admitted(new PodPriority(lookup), "{}");
        assertThat(pod.at("/spec/priority").asInt()).isEqualTo(3);
        assertThat(pod.at("/spec/priorityClassName").asText()).isEqualTo("usual");
    }

    @Test
    void whoReplacesAPodKeepsItsNumber() {
        ObjectNode before = pod("{'priority':7,'preemptionPolicy':'Never'}");
        ObjectNode after = pod("{}");

        new PodPriority(lookup).mutate(request(after, before));

        assertThat(after.path("spec")).isEqualTo(before.path("spec"));
    }

    @Test
    void aContainerThatAsksForNothingGetsWhatTheRangeSays() {
        range("{'type':'Container','default':{'cpu':'1'},'min':{'memory':'1Mi'}}");

        ObjectNode pod = admitted(new LimitRanger(lookup), "{'containers':[{'name':'c'}]}");

        assertThat(pod.at("/spec/containers/0/resources"))
                .isEqualTo(tree("{'requests':{'cpu':'1','memory':'1Mi'},'limits':{'cpu':'1'}}"));
    }

    @Test
    void whoAsksForTooMuchOrTooLittleIsRefused() {
        range("{'type':'Container','min':{'cpu':'100m'},'max':{'cpu':'2'}}");
        range("{'type':'Pod','max':{'cpu':'3'}}");
        String two = "{'name':'c','resources':{'requests':{'cpu':'2'},'limits':{'cpu':'2'}}}";

        assertThat(refusal("{'containers':[" + two + "]}")).isEmpty();
        String more = two.replace("'limits':{'cpu':'2'}", "'limits':{'cpu':'2500m'}");
        assertThat(refusal("{'containers':[" + more + "]}"))
                .isEqualTo("maximum cpu usage per Container is 2, but limit is 2500m");
        assertThat(refusal("{'containers':[" + two + "," + two + "]}"))
                .contains("maximum cpu usage per Pod is 3, but limit is 4");
        assertThat(refusal("{'containers':[{'name':'c'}]}"))
                .contains("minimum cpu usage per Container is 100m.  No request is specified");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'volumes':[{'secret':{'secretName':'?'}}]|volume with secret.secretName",
                "'initContainers':[{'name':'i','envFrom':[{'secretRef':{'name':'?'}}]}]"
                        + "|init container i with envFrom referencing secret.secretName",
                "'containers':[{'name':'c','env':[{'name':'V','valueFrom':{'secretKeyRef':"
                        + "{'name':'?'}}}]}]|container c with envVar V referencing"
                        + " secret.secretName",
                "'imagePullSecrets':[{'name':'?'}]|imagePullSecrets[0].name"
            })
    void anAccountCanLimitItsPodsToItsOwnSecrets(String use, String field) {
        ObjectNode account =
                tree("{'secrets':[{'name':'own'}],'imagePullSecrets':[{'name':'own'}]}");
        objects.put("serviceaccounts/n/a", account);
        String spec = "{'serviceAccountName':'a'," + use + "}";
        Consumer<String> create =
                secret ->
                        accounts(() -> {}).validate(request(pod(spec.replace("?", secret)), null));
        create.accept("other");

        account.withObject("/metadata/annotations")
                .put("kubernetes.io/enforce-mountable-secrets", "true");

        create.accept("own");
        assertThatThrownBy(() -> create.accept("other"))
                .hasMessageContaining(
                        field + "=\"other\" is not allowed because service account a does not");
    }

    @Test
    void aLimitFarAboveTheRequestIsRefused() {
        range("{'type':'Container','maxLimitRequestRatio':{'cpu':'2'}}");
        String one = "{'name':'c','resources':{'requests':{'cpu':'%s'},'limits':{'cpu':'%s'}}}";
        String bound = "cpu max limit to request ratio per Container is 2, but ";

        assertThat(refusal("{'containers':[" + one.formatted("500m", "1") + "]}")).isEmpty();
        assertThat(refusal("{'containers':[" + one.formatted("400m", "1") + "]}"))
                .isEqualTo(bound + "provided ratio is 2.500000");
        assertThat(refusal("{'containers':[" + one.formatted("0", "1") + "]}"))
                .isEqualTo(bound + "no request is specified or request is 0");
        assertThat(refusal("{'containers':[{'name':'c','resources':{'requests':{'cpu':'1'}}}]}"))
                .isEqualTo(bound + "no limit is specified or limit is 0");
    }

    private void range(String item) {
        objects.put("limitranges/" + objects.size(), tree("{'spec':{'limits':[" + item + "]}}"));
    }

    private String refusal(String spec) {
        try {
            new LimitRanger(lookup).validate(request(pod(spec), null));
            return "";
        } catch (ApiException refused) {
            return refused.status().message().replace("pods \"p\" is forbidden: ", "");
        }
    }

    private ServiceAccountAdmission accounts(Runnable pause) {
        return new ServiceAccountAdmission(lookup, pause, new Random(7));
    }

    private static ObjectNode admitted(AdmissionPlugin plugin, String spec) {
        ObjectNode pod = pod(spec);
        plugin.mutate(request(pod, null));
        return pod;
    }

    private static AdmissionRequest request(ObjectNode pod, @Nullable ObjectNode before) {
        return AdmissionRequests.of(
                User.GATEWAY, ObjectLookup.PODS, "Pod", new NamespacedName("n", "p"), before, pod);
    }

    private static ObjectNode pod(String spec) {
        ObjectNode pod = tree("{'metadata':{'name':'p','namespace':'n'}}");
        pod.set("spec", tree(spec));
        return pod;
    }
}

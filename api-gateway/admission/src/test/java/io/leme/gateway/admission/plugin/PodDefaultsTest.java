package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.admission.node.DefaultTolerationSeconds;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// What is filled in because of other objects, or of who asks.
class PodDefaultsTest {
    private static final User ANNA = new User("anna", "7", List.of("developers"));

    private final Map<String, ObjectNode> classes = new LinkedHashMap<>();
    private final ObjectLookup lookup = new MapLookup(classes);

    @Test
    void aClaimGetsTheYoungestDefaultClass() {
        addClass("old", "2026-01-01T00:00:00Z", "true");
        addClass("b", "2026-01-02T00:00:00Z", "true");
        addClass("a", "2026-01-02T00:00:00Z", "true");
        addClass("other", "2026-01-03T00:00:00Z", "false");

        assertThat(classOf("{'spec':{}}")).isEqualTo("a");
        assertThat(classOf("{'spec':{'storageClassName':'own'}}")).isEqualTo("own");
        assertThat(classOf("{'spec':{'storageClassName':''}}")).isEmpty();
        classes.clear();
        assertThat(classOf("{'spec':{}}")).isEmpty();
    }

    @Test
    void aPodToleratesAFaultOfItsNodeForAWhile() {
        ObjectNode pod =
                tree(
                        "{'spec':{'tolerations':[{'operator':'Exists','effect':'NoSchedule'},"
                                + "{'key':'node.kubernetes.io/not-ready',"
                                + "'operator':'Exists'}]}}");

        mutate(new DefaultTolerationSeconds(300, 300), "", "pods", pod, null);
        mutate(new DefaultTolerationSeconds(300, 300), "", "pods", pod, pod.deepCopy());

        assertThat(pod.at("/spec/tolerations")).hasSize(3);
        assertThat(pod.at("/spec/tolerations/2"))
                .isEqualTo(
                        tree(
                                "{'key':'node.kubernetes.io/unreachable','operator':'Exists',"
                                        + "'effect':'NoExecute','tolerationSeconds':300}"));
    }

    @Test
    void nobodyAsksForACertificateInAnothersName() {
        ObjectNode request =
                tree("{'spec':{'username':'bob','groups':['system:masters'],'extra':{'a':['b']}}}");

        mutate(
                new CertificateSigningRequests(),
                "certificates.k8s.io",
                "certificatesigningrequests",
                request,
                null);

        assertThat(request)
                .isEqualTo(tree("{'spec':{'username':'anna','uid':'7','groups':['developers']}}"));
        ObjectNode later = tree("{'spec':{'username':'bob'}}");
        mutate(
                new CertificateSigningRequests(),
                "certificates.k8s.io",
                "certificatesigningrequests",
                later,
                request);
        assertThat(later).isEqualTo(request);
    }

    private String classOf(String claim) {
        ObjectNode object = tree(claim);
        mutate(DefaultClasses.ofVolumeClaims(lookup), "", "persistentvolumeclaims", object, null);
        return object.at("/spec/storageClassName").asText("");
    }

    private void addClass(String name, String created, String isDefault) {
        ObjectNode storageClass = tree("{}");
        storageClass
                .putObject("metadata")
                .put("name", name)
                .put("creationTimestamp", created)
                .putObject("annotations")
                .put("storageclass.kubernetes.io/is-default-class", isDefault);
        classes.put("storageclasses/" + name, storageClass);
    }

    private static void mutate(
            AdmissionPlugin plugin,
            String group,
            String plural,
            ObjectNode object,
            @Nullable ObjectNode before) {
        var resource = new GroupVersionResource(group, "v1", plural);
        var name = new NamespacedName("n", "o");
        plugin.mutate(AdmissionRequests.of(ANNA, resource, "Any", name, before, object));
    }
}

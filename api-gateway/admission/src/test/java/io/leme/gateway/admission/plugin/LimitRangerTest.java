package io.leme.gateway.admission.plugin;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LimitRangerTest {
    private static final String CLAIM = "{'spec':{'resources':{'requests':{'storage':'%s'}}}}";
    private static final String CONTAINERS =
            "{'spec':{'initContainers':[{'resources':{'requests':{'cpu':'%s'},'limits':"
                    + "{'cpu':'%1$s'}}}],'containers':[{'resources':{'requests':{'cpu':'1'},"
                    + "'limits':{'cpu':'1'}}}]}}";

    private final Map<String, ObjectNode> ranges = new LinkedHashMap<>();
    private final LimitRanger plugin = new LimitRanger(new MapLookup(ranges));

    @Test
    void claimsHaveASizeWithinTheRange() {
        range("{'type':'PersistentVolumeClaim','min':{'storage':'1Gi'},'max':{'storage':'5Gi'}}");

        plugin.validate(AdmissionRequests.create("persistentvolumeclaims", CLAIM.formatted("5Gi")));
        assertRefused(
                AdmissionRequests.create("persistentvolumeclaims", CLAIM.formatted("6Gi")),
                "persistentvolumeclaims \"o\" is forbidden: maximum storage usage per"
                        + " PersistentVolumeClaim is 5Gi, but request is 6Gi");
        assertRefused(
                AdmissionRequests.update(
                        "persistentvolumeclaims", CLAIM.formatted("1Gi"), CLAIM.formatted("512Mi")),
                "persistentvolumeclaims \"o\" is forbidden: minimum storage usage per"
                        + " PersistentVolumeClaim is 1Gi, but request is 512Mi");
    }

    @Test
    void whatIsBeingDeletedMayStillBeWritten() {
        range("{'type':'PersistentVolumeClaim','max':{'storage':'5Gi'}}");
        String terminating =
                "{'metadata':{'deletionTimestamp':'2026-01-01T00:00:00Z'},"
                        + CLAIM.formatted("6Gi").substring(1);
        String live = CLAIM.formatted("6Gi");
        var ofLive = AdmissionRequests.update("persistentvolumeclaims", live, live);
        assertThatThrownBy(() -> plugin.validate(ofLive)).hasMessageContaining("maximum storage");

        plugin.validate(
                AdmissionRequests.update("persistentvolumeclaims", terminating, terminating));
    }

    @Test
    void theLimitOfAPodHoldsForItsInitContainersToo() {
        range("{'type':'Pod','max':{'cpu':'2'}}");

        plugin.validate(AdmissionRequests.create("pods", CONTAINERS.formatted("2")));
        assertRefused(
                AdmissionRequests.create("pods", CONTAINERS.formatted("3")),
                "pods \"o\" is forbidden: [maximum cpu usage per Pod is 2, but request is 3,"
                        + " maximum cpu usage per Pod is 2, but limit is 3]");
    }

    @Test
    void aContainerKeepsWhatItAsksForAndGetsTheRest() {
        range(
                "{'type':'Container','default':{'cpu':'2','memory':'2Gi'},"
                        + "'defaultRequest':{'cpu':'1'},'max':{'memory':'4Gi'}}");
        AdmissionRequest request =
                AdmissionRequests.create(
                        "pods", "{'spec':{'containers':[{'resources':{'limits':{'cpu':'5'}}}]}}");

        plugin.mutate(request);

        assertThat(request.object().at("/spec/containers/0/resources"))
                .isEqualTo(
                        tree(
                                "{'limits':{'cpu':'5','memory':'2Gi'},"
                                        + "'requests':{'cpu':'1','memory':'2Gi'}}"));
    }

    @Test
    void theContainersOfAnExistingPodStayAsTheyAre() {
        range("{'type':'Container','default':{'cpu':'2'},'max':{'cpu':'2'}}");
        String pod = "{'spec':{'containers':[{'name':'c'}]}}";
        AdmissionRequest request = AdmissionRequests.update("pods", pod, pod);

        plugin.mutate(request);
        plugin.validate(request);

        assertThat(request.object()).isEqualTo(tree(pod));
    }

    private void range(String item) {
        ranges.put("limitranges/n/" + ranges.size(), tree("{'spec':{'limits':[" + item + "]}}"));
    }

    private void assertRefused(AdmissionRequest request, String why) {
        assertThatThrownBy(() -> plugin.validate(request)).hasMessage(why);
    }
}

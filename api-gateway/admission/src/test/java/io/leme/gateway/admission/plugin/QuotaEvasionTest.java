package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Ways to use resources that a quota or a limit range could overlook.
class QuotaEvasionTest extends PluginFixture {
    private static final String PLAIN = "'containers':[{'name':'c','image':'i'}]";
    private static final String GOLD = "gold.storageclass.storage.k8s.io/";
    private static final String CLAIM =
            "'metadata':{'annotations':{'volume.beta.kubernetes.io/storage-class':'gold'}},"
                    + "'spec':{%s'accessModes':['ReadWriteOnce'],'resources':{'requests':"
                    + "{'storage':'%s'}}}";
    private static final String DEVICES =
            "'spec':{'devices':{'requests':[{'name':'r','exactly':{'deviceClassName':'gpu',"
                    + "'count':%d}}]}}";

    @BeforeEach
    void enablePlugins() {
        enable(new LimitRanger(lookup));
        enable(
                new ResourceQuotaAdmission(
                        lookup, lookup, _ -> {}, _ -> "/fence", LimitedResources.NONE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "requests.cpu|{'requests':{'cpu':'50'}}|50",
                "limits.cpu|{'limits':{'cpu':'50'}}|50",
                "memory|{'limits':{'memory':'5'}}|5",
                "hugepages-2Mi|{'limits':{'cpu':'1','hugepages-2Mi':'2Mi'}}|2097152"
            })
    void aPodIsChargedItsOwnResources(String limited, String resources, String amount) {
        quota(limited, "");

        assertThatThrownBy(() ->
                        add(
                                "pods",
                                "p",
                                "'spec':{'resources':%s,%s}".formatted(resources, container("1m"))))
                .hasMessageContaining(
                        "exceeded quota: q, requested: " + limited + "=" + amount + ",");
    }

    @Test
    void containersNeedNoResourcesInAPodThatHasItsOwn() {
        quota("limits.cpu", "");
        assertThatThrownBy(() -> add("pods", "p", "'spec':{" + PLAIN + "}"))
                .hasMessageContaining("must specify limits.cpu");

        add("pods", "p", "'spec':{'resources':%s,%s}".formatted(cpu("1"), PLAIN));

        assertThatThrownBy(() -> change("pods/p/resize", "'spec':{'resources':" + cpu("3") + "}"))
                .hasMessageContaining("requested: limits.cpu=2, used: limits.cpu=1");
    }

    @Test
    void aLimitRangeHoldsForThePodsOwnResources() {
        add("limitranges", "l", "'spec':{'limits':[{'type':'Pod','max':{'cpu':'2'}}]}");
        String pod = "'spec':{'resources':%s,%s}";

        assertThatThrownBy(() -> add("pods", "p", pod.formatted(cpu("50"), container("1m"))))
                .hasMessageContaining("maximum cpu usage per Pod is 2, but limit is 50");
        add("pods", "p", pod.formatted(cpu("2"), PLAIN));
        assertThatThrownBy(() -> change("pods/p/resize", "'spec':{'resources':" + cpu("3") + "}"))
                .hasMessageContaining("but limit is 3");
    }

    @Test
    void aPodSaysWhichDefaultsItGot() {
        add("limitranges", "l", "'spec':{'limits':[{'type':'Container','max':{'cpu':'2'}}]}");

        ObjectNode pod =
                add(
                        "pods",
                        "p",
                        "'spec':{'initContainers':[{'name':'s','image':'i',"
                                + "'resources':{'requests':{'cpu':'1'}}}],"
                                + PLAIN
                                + "}");

        assertThat(ObjectMeta.of(pod).annotations())
                .containsEntry(
                        "kubernetes.io/limit-ranger",
                        "LimitRanger plugin set: cpu request for container c; cpu limit for "
                                + "container c;"
                                + " cpu limit for init container s");
    }

    @Test
    void resourcesAnywhereInAPodBringItIntoTheScopeNotBestEffort() {
        quota("requests.cpu", "'scopes':['NotBestEffort'],");

        assertThatThrownBy(() ->
                        add("pods", "p", "'spec':{'resources':%s,%s}".formatted(cpu("2"), PLAIN)))
                .hasMessageContaining("exceeded quota");
        assertThatThrownBy(() -> add("pods", "p", "'spec':{'resources':{}," + container("2") + "}"))
                .hasMessageContaining("exceeded quota");
    }

    @Test
    void aPodThatGetsADeadlineIsChargedInTheScopeTerminating() {
        quota("requests.cpu", "'scopes':['Terminating'],");
        add("pods", "large", "'spec':{" + container("2") + "}");
        add("pods", "small", "'spec':{" + container("1") + "}");

        assertThatThrownBy(() -> change("pods/large", "'spec':{'activeDeadlineSeconds':9}"))
                .hasMessageContaining("requested: requests.cpu=2");
        change("pods/small", "'spec':{'activeDeadlineSeconds':9}");
        change("pods/small", "'spec':{'activeDeadlineSeconds':8}");
    }

    @Test
    void aPodWithoutAClassIsNotInAnyListOfClasses() {
        quota(
                "requests.cpu",
                "'scopeSelector':{'matchExpressions':[{'scopeName':'PriorityClass',"
                        + "'operator':'NotIn','values':['']}]},");

        assertThatThrownBy(() -> add("pods", "p", "'spec':{" + container("2") + "}"))
                .hasMessageContaining("exceeded quota");
    }

    @Test
    void aShrunkContainerCountsUntilItsNodeHasShrunkIt() {
        add("pods", "p", "'spec':{" + container("4") + "}");
        change("pods/p/status", "'status':{" + given("4") + "}");

        ObjectNode shrunk = change("pods/p/resize", "'spec':{" + container("1") + "}");
        assertThat(counted("limits.cpu", "pods", shrunk, NOW)).isEqualTo("4");

        ObjectNode done = change("pods/p/status", "'status':{" + given("1") + "}");
        assertThat(counted("limits.cpu", "pods", done, NOW)).isEqualTo("1");
    }

    @Test
    void anInfeasibleResizeIsFreeButDoesNotMakeTheNextOneFree() {
        add("pods", "p", "'spec':{" + container("99") + "}");
        ObjectNode pod =
                change(
                        "pods/p/status",
                        "'status':{'conditions':[{'type':'PodResizePending','status':'True',"
                                + "'reason':'Infeasible'}],"
                                + given("1")
                                + "}");
        assertThat(counted("requests.cpu", "pods", pod, NOW)).isEqualTo("1");
        quota("requests.cpu", "");

        assertThatThrownBy(() -> change("pods/p/resize", "'spec':{" + container("8") + "}"))
                .hasMessageContaining("requested: requests.cpu=7");
    }

    @Test
    void aPodNeverUsesLessThanNothing() {
        ObjectNode pod = tree("{'spec':{'overhead':{'cpu':'-9'}," + container("1") + "}}");

        assertThat(counted("requests.cpu", "pods", pod, NOW)).isEqualTo("0");
    }

    @Test
    void aDeletedPodCountsUntilItIsOverdue() {
        add("pods", "p", "'spec':{'nodeName':'lost'," + container("1") + "}");
        find("pods").delete(RequestContext.GATEWAY, name("default", "p"), ApiDeleteOptions.DEFAULT);
        ObjectNode pod = find("pods").get(name("default", "p"), "").tree();

        assertThat(counted("pods", "pods", pod, NOW.plusSeconds(59))).isEqualTo("1");
        assertThat(counted("pods", "pods", pod, NOW.plusSeconds(61))).isEqualTo("0");
        assertThat(counted("count/pods", "pods", pod, NOW.plusSeconds(61))).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'storageClassName':'',", "'storageClassName':'tin',"})
    void theAnnotationNamesTheClassOfAClaim(String field) {
        quota(GOLD + "requests.storage", "");

        assertThatThrownBy(() -> add("persistentvolumeclaims", "c", CLAIM.formatted(field, "1Ti")))
                .hasMessageContaining("exceeded quota");
    }

    @Test
    void aClaimCountsWithWhatWasAllocatedToIt() {
        add("persistentvolumeclaims", "c", CLAIM.formatted("", "1"));

        ObjectNode claim =
                change(
                        "persistentvolumeclaims/c/status",
                        "'status':{'allocatedResources':{'storage':'8500m'}}");

        assertThat(counted(GOLD + "requests.storage", "persistentvolumeclaims", claim, NOW))
                .isEqualTo("9");
    }

    @Test
    void namedNodePortsOfALoadBalancerCount() {
        quota("services.nodeports", "");
        String service =
                "'spec':{'type':'LoadBalancer','allocateLoadBalancerNodePorts':false,'ports':["
                        + "{'name':'a','port':1,'nodePort':30001},{'name':'b','port':2,"
                        + "'nodePort':%d}]}";

        assertThatThrownBy(() -> add("services", "s", service.formatted(30002)))
                .hasMessageContaining("requested: services.nodeports=2");
        add("services", "s", service.formatted(0));
    }

    @Test
    void aCustomKindNamedEventsCounts() {
        quota("count/events.a.example", "");
        var events = new GroupVersionResource("a.example", "v1", "events");
        var request =
                AdmissionRequests.of(
                        User.GATEWAY, events, "Event", name("default", "e"), null, tree("{}"));
        var plugin =
                new ResourceQuotaAdmission(
                        lookup, lookup, _ -> {}, _ -> "/fence", LimitedResources.NONE);

        plugin.reserve(request);

        assertThatThrownBy(() -> plugin.reserve(request)).hasMessageContaining("exceeded quota");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"requests.a.example/gpu", "requests.deviceclass.resource.kubernetes.io/gpu"})
    void claimedDevicesCountAsExtendedResources(String limited) {
        add("deviceclasses", "gpu", "'spec':{'extendedResourceName':'a.example/gpu'}");
        quota(limited, "");

        assertThatThrownBy(() -> add("resourceclaims", "c", DEVICES.formatted(2)))
                .hasMessageContaining("requested: " + limited + "=2");
    }

    @Test
    void onlyOneClaimOfAPodIsPaidForByThePod() {
        add("deviceclasses", "gpu", "'spec':{'extendedResourceName':'a.example/gpu'}");
        quota("requests.a.example/gpu", "");
        ObjectNode pod =
                add(
                        "pods",
                        "p",
                        "'spec':{'containers':[{'name':'c','image':'i','resources':{'limits':"
                                + "{'a.example/gpu':'1'}}}]}");
        String claim =
                "'metadata':{'annotations':"
                        + "{'resource.kubernetes.io/extended-resource-claim':'true'},"
                        + "'ownerReferences':[{'apiVersion':'v1','kind':'Pod','name':'p',"
                        + "'uid':'%s',"
                        + "'controller':true}]},"
                        + DEVICES.formatted(1);

        assertThatThrownBy(() -> add("resourceclaims", "a", claim.replace("%s", "other")))
                .hasMessageContaining("exceeded quota");
        String own = claim.replace("%s", ObjectMeta.of(pod).uid());
        add("resourceclaims", "a", own);
        assertThatThrownBy(() -> add("resourceclaims", "b", own))
                .hasMessageContaining("exceeded quota");
    }

    /// Makes the quota `q`, with a limit of 1 of which nothing is used.
    private void quota(String limited, String scopes) {
        add("resourcequotas", "q", "'spec':{%s'hard':{'%s':'1'}}".formatted(scopes, limited));
        change(
                "resourcequotas/q/status",
                "'status':{'hard':{'%1$s':'1'},'used':{'%1$s':'0'}}".formatted(limited));
    }

    private static String given(String cpu) {
        return "'containerStatuses':[{'name':'c','resources':" + cpu(cpu) + "}]";
    }

    private String counted(String limited, String plural, ObjectNode object, Instant now) {
        ObjectNode quota = tree("{'spec':{'hard':{'" + limited + "':'1'}}}");
        var counter = new QuotaUsageCounter(quota, lookup, now);
        counter.add(new GroupResource("", plural), object);
        counter.write();
        return quota.at("/status/used").path(limited).asText();
    }
}

package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.option.WriteOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A running pod that gets more resources is measured like a new one.
class PodResizeTest extends AdmissionFixture {
    private static final String POD =
            "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'p'},'spec':{'containers':"
                    + "[{'name':'c','image':'i','resources':{'requests':{'cpu':'%s'},"
                    + "'limits':{'cpu':'%1$s'}}}]}}";

    @BeforeEach
    void makePod() {
        use(
                new LimitRanger(lookup),
                new ResourceQuotaAdmission(
                        lookup, lookup, _ -> {}, _ -> "/fence", LimitedResources.NONE));
        create(find("pods"), POD.formatted("1"));
    }

    @Test
    void aPodDoesNotGrowOverTheQuota() {
        Resource quotas = resource("", "resourcequotas");
        create(quotas, "{'metadata':{'name':'q'},'spec':{'hard':{'requests.cpu':'3'}}}");
        quotas.update(
                RequestContext.GATEWAY,
                name("default", "q"),
                "status",
                tree(
                        "{'metadata':{'name':'q'},'status':{'hard':{'requests.cpu':'3'},"
                                + "'used':{'requests.cpu':'1'}}}"),
                WriteOptions.DEFAULT);

        assertThatThrownBy(() -> resize("4"))
                .hasMessage(
                        "pods \"p\" is forbidden: exceeded quota: q, requested: requests.cpu=3,"
                                + " used: requests.cpu=1, limited: requests.cpu=3");
        resize("2500m");

        assertThat(quotas.get(name("default", "q"), "").tree().at("/status/used/requests.cpu"))
                .hasToString("\"2500m\"");
    }

    @Test
    void aPodDoesNotGrowOverTheLimitRange() {
        create(
                resource("", "limitranges"),
                "{'metadata':{'name':'l'},'spec':{'limits':[{'type':'Pod','max':{'cpu':'2'}}]}}");

        assertThatThrownBy(() -> resize("3"))
                .hasMessageContaining("maximum cpu usage per Pod is 2, but limit is 3");
        resize("2");
    }

    private void resize(String cpu) {
        find("pods")
                .update(
                        RequestContext.GATEWAY,
                        name("default", "p"),
                        "resize",
                        tree(POD.formatted(cpu)),
                        WriteOptions.DEFAULT);
    }
}

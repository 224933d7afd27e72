package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.ResourceQuotaAdmission;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceQuotaControllerTest extends QuotaFixture {
    @Test
    void whatExceedsAQuotaIsRefused() {
        quota("{'hard':{'pods':'2','requests.cpu':'300m','requests.memory':'1Gi'}}");

        pod("a", "{'cpu':'200m','memory':'512Mi'}");

        assertThat(used())
                .isEqualTo(
                        tree("{'pods':'1','requests.cpu':'200m'," + "'requests.memory':'512Mi'}"));
        assertThatThrownBy(() -> pod("b", "{'cpu':'200m','memory':'1Gi'}"))
                .hasMessage(
                        "pods \"b\" is forbidden: exceeded quota: q, requested:"
                                + " requests.cpu=200m,requests.memory=1Gi, used:"
                                + " requests.cpu=200m,requests.memory=512Mi, limited:"
                                + " requests.cpu=300m,requests.memory=1Gi");
        assertThatThrownBy(() -> pod("b", "{'memory':'1Mi'}"))
                .hasMessage(
                        "pods \"b\" is forbidden: failed quota: q: must specify requests.cpu for:"
                                + " c");
        create("configmaps", "{'metadata':{'name':'free'}}", WriteOptions.DEFAULT);
    }

    @Test
    void aQuotaWithoutLimitsIsCountedAndRefusesNothing() {
        quota("{}");

        pod("a", "{'cpu':'200m'}");

        assertThat(used()).isEmpty();
    }

    @Test
    void aQuotaThatWasNotCountedYetLetsNothingIn() {
        create(
                "resourcequotas",
                named("q", "{'hard':{'count/configmaps':'5'}}"),
                WriteOptions.DEFAULT);

        assertThatThrownBy(() ->
                        create("configmaps", "{'metadata':{'name':'m'}}", WriteOptions.DEFAULT))
                .hasMessage(
                        "configmaps \"m\" is forbidden: status unknown for quota: q, resources:"
                                + " count/configmaps");
    }

    @Test
    void whatIsGoneOrWasNeverWrittenIsNotUsed() {
        quota("{'hard':{'secrets':'1','count/secrets':'9'}}");
        create("secrets", "{'metadata':{'name':'s'}}", DRY_RUN);
        assertThat(used().path("secrets").asText()).isEqualTo("0");
        create("secrets", "{'metadata':{'name':'s'}}", WriteOptions.DEFAULT);
        assertThatThrownBy(
                        () -> create("secrets", "{'metadata':{'name':'t'}}", WriteOptions.DEFAULT))
                .hasMessageContaining("requested: secrets=1, used: secrets=1, limited: secrets=1");

        assertThat(reconciler.recalculate(NAMESPACE))
                .isEqualTo(ResourceQuotaReconciler.Outcome.COUNTED);
        delete("secrets", "s");
        assertThat(reconciler.recalculate(NAMESPACE))
                .isEqualTo(ResourceQuotaReconciler.Outcome.COUNTED);

        assertThat(used()).isEqualTo(tree("{'secrets':'0','count/secrets':'0'}"));
    }

    @Test
    void aDelayedObjectWhoseChargeWasTakenBackIsChargedAgain() {
        quota("{'hard':{'pods':'2'}}");
        keys.beforeNextWrite("/registry/pods/", this::takeBackCharges);
        pod("a", "{}");
        assertThat(used().path("pods").asText()).isEqualTo("1");

        keys.beforeNextWrite(
                "/registry/pods/",
                () -> {
                    takeBackCharges();
                    pod("c", "{}");
                });

        assertThatThrownBy(() -> pod("b", "{}")).hasMessageContaining("exceeded quota: q");
    }

    @Test
    void aLaggingCacheLowersNoUsage() {
        quota("{'hard':{'pods':'1'}}");
        pod("a", "{}");
        Resource pods = resource("pods");
        InvocationHandler emptyCache =
                (_, method, arguments) ->
                        arguments != null
                                        && List.of(arguments).contains(ListOptions.ALL_FROM_MEMORY)
                                ? pods.list("empty", ListOptions.ALL)
                                : method.invoke(pods, arguments);
        replace(pods, emptyCache);

        takeBackCharges();

        assertThat(used().path("pods").asText()).isEqualTo("1");
    }

    /// The first recalculation after a charge lowers nothing.
    private void takeBackCharges() {
        reconciler.recalculate(NAMESPACE);
        reconciler.recalculate(NAMESPACE);
    }

    @Test
    void whatIsChargedForAnObjectOnItsWayIsNotTakenBack() {
        quota("{'hard':{'pods':'1'}}");
        new CatalogLookup(catalog::get)
                .edit(
                        ResourceQuotaAdmission.QUOTAS,
                        new NamespacedName(NAMESPACE, "q"),
                        quota -> ((ObjectNode) quota.at("/status/used")).put("pods", "1"));

        assertThat(reconciler.recalculate(NAMESPACE))
                .isEqualTo(ResourceQuotaReconciler.Outcome.UNSETTLED);
        assertThatThrownBy(() -> pod("a", "{}")).hasMessageContaining("exceeded quota: q");

        assertThat(reconciler.recalculate(NAMESPACE))
                .isEqualTo(ResourceQuotaReconciler.Outcome.COUNTED);
        pod("a", "{}");
    }

    @Test
    void aQuotaWithAScopeSpeaksOfSomePodsOnly() {
        quota("{'hard':{'pods':'0'},'scopes':['BestEffort']}");

        pod("burstable", "{'cpu':'1m'}");

        assertThatThrownBy(() -> pod("best-effort", "{}"))
                .hasMessageContaining("exceeded quota: q, requested: pods=1, used: pods=0");
    }

    @Test
    void aServiceThatWantsAPortLaterIsCharged() {
        quota("{'hard':{'services.nodeports':'1','services':'1'}}");
        String ports = "'ports':[{'name':'a','port':1},{'name':'b','port':2}]";
        create("services", named("s", "{" + ports + "}"), WriteOptions.DEFAULT);

        assertThatThrownBy(() ->
                        GatewayWrites.update(
                                resource("services"),
                                new NamespacedName(NAMESPACE, "s"),
                                "",
                                tree(
                                        "{'metadata':{'name':'s','namespace':'default'},"
                                                + "'spec':{'type':'NodePort',"
                                                + ports
                                                + "}}")))
                .hasMessageContaining(
                        "requested: services.nodeports=2, used: services.nodeports=0");
    }

    @Test
    void quotasAreCountedByThemselves() {
        keeper.start();
        create("resourcequotas", named("q", "{'hard':{'pods':'3'}}"), WriteOptions.DEFAULT);
        awaitUsed("q", "pods", "0");
        pod("a", "{}");
        pod("b", "{}");
        awaitUsed("q", "pods", "2");
        delete("pods", "a");
        awaitUsed("q", "pods", "1");
    }

    @Test
    void whatWasChargedAndNotWrittenIsGivenBackAtOnce() {
        keeper.start();
        create("configmaps", "{'metadata':{'name':'m'}}", WriteOptions.DEFAULT);
        create("resourcequotas", named("q", "{'hard':{'configmaps':'9'}}"), WriteOptions.DEFAULT);
        awaitUsed("q", "configmaps", "1");

        assertThatThrownBy(() ->
                        create("configmaps", "{'metadata':{'name':'m'}}", WriteOptions.DEFAULT))
                .hasMessage("configmaps \"m\" already exists");

        awaitUsed("q", "configmaps", "1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'name':'a','exactly':{'deviceClassName':'gpu','count':2}},"
                        + "{'name':'b','exactly':{'deviceClassName':'gpu'}}|3",
                "{'name':'a','exactly':{'deviceClassName':'gpu','allocationMode':'All'}}|32",
                "{'name':'a','firstAvailable':[{'name':'x','deviceClassName':'gpu','count':2},"
                        + "{'name':'y','deviceClassName':'gpu','count':4},"
                        + "{'name':'z','deviceClassName':'other','count':9}]}|4"
            })
    void aResourceClaimUsesTheMostDevicesThatItCanGet(String requests, String devices) {
        String name = "gpu.deviceclass.resource.k8s.io/devices";
        String spec = "{'devices':{'requests':[" + requests + "]}}";
        create("resourceclaims", named("a", spec), WriteOptions.DEFAULT);
        quota("{'hard':{'%s':'%s'}}".formatted(name, devices));

        assertThat(used().path(name).asText()).isEqualTo(devices);
        assertThatThrownBy(() -> create("resourceclaims", named("b", spec), WriteOptions.DEFAULT))
                .hasMessageContaining("requested: " + name + "=" + devices + ",");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'In','values':['gold']|gold|iron",
                "'NotIn','values':['gold']|iron|gold",
                "'Exists'|gold|``",
                "'DoesNotExist'|``|gold"
            })
    void aQuotaCanBeForSomeVolumeAttributesClasses(String operator, String inside, String outside) {
        quota(
                "{'hard':{'persistentvolumeclaims':'0'},'scopeSelector':{'matchExpressions':"
                        + "[{'scopeName':'VolumeAttributesClass','operator':"
                        + operator
                        + "}]}}");
        String spec =
                "{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1'}},"
                        + "'volumeAttributesClassName':'?'}";
        Consumer<String> claim =
                name ->
                        create(
                                "persistentvolumeclaims",
                                named("c", spec.replace("?", name)),
                                DRY_RUN);

        claim.accept(outside);
        assertThatThrownBy(() -> claim.accept(inside)).hasMessageContaining("exceeded quota: q");
    }

    @Test
    void whatOneQuotaChargedBeforeAnotherRefusedIsGivenBackAtOnce() {
        keeper.start();
        create("resourcequotas", named("q", "{'hard':{'configmaps':'9'}}"), WriteOptions.DEFAULT);
        create("resourcequotas", named("r", "{'hard':{'configmaps':'0'}}"), WriteOptions.DEFAULT);
        awaitUsed("q", "configmaps", "0");
        awaitUsed("r", "configmaps", "0");

        assertThatThrownBy(() ->
                        create("configmaps", "{'metadata':{'name':'m'}}", WriteOptions.DEFAULT))
                .hasMessageContaining("exceeded quota: r");

        awaitUsed("q", "configmaps", "0");
    }

    @Test
    void aKindThatCannotBeListedKeepsItsUsageAndHoldsUpNoOther() {
        quota("{'hard':{'secrets':'5','pods':'5'}}");
        create("secrets", "{'metadata':{'name':'s'}}", WriteOptions.DEFAULT);
        pod("a", "{}");
        delete("pods", "a");
        create(
                "resourcequotas",
                named("r", "{'hard':{'count/secrets':'1','pods':'1'}}"),
                WriteOptions.DEFAULT);
        makeUnlistable(resource("secrets"));

        for (int i = 0; i < 2; i++) {
            assertThat(reconciler.recalculate(NAMESPACE))
                    .isEqualTo(ResourceQuotaReconciler.Outcome.FAILED);
        }

        assertThat(used()).isEqualTo(tree("{'secrets':'1','pods':'0'}"));
        assertThat(used("r")).isEqualTo(tree("{'pods':'0'}"));
    }

    private void makeUnlistable(Resource resource) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().startsWith("list")) {
                        throw ApiErrors.internal("the conversion failed");
                    }
                    return method.invoke(resource, arguments);
                };
        replace(resource, handler);
    }

    private void replace(Resource resource, InvocationHandler handler) {
        var broken =
                (Resource)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Resource.class},
                                handler);
        catalog.set(
                new ResourceCatalog(
                        catalog.get().all().stream()
                                .map(each -> each.equals(resource) ? broken : each)
                                .toList()));
    }

    @Test
    void usageThatIsMissingInTheStatusIsCalculatedAtOnce() {
        create("namespaces", "", "{'metadata':{'name':'empty'}}", WriteOptions.DEFAULT);
        create(
                "resourcequotas",
                "empty",
                named("q", "{'hard':{'pods':'3'}}"),
                WriteOptions.DEFAULT);
        var name = new NamespacedName("empty", "q");
        new CatalogLookup(catalog::get)
                .edit(
                        ResourceQuotaAdmission.QUOTAS,
                        name,
                        quota -> quota.set("status", tree("{'hard':{'pods':'3'}}")));

        keeper.start();

        assertEventually(() ->
                assertThat(resource("resourcequotas").get(name, "").tree().at("/status/used"))
                        .isEqualTo(tree("{'pods':'0'}")));
    }

    private void awaitUsed(String quota, String name, String amount) {
        assertEventually(() -> assertThat(used(quota).path(name).asText("")).isEqualTo(amount));
    }
}

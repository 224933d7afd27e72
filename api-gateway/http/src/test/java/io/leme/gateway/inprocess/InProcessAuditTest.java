package io.leme.gateway.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.audit.RecordingTrail;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InProcessAuditTest extends EngineFixture {
    private static final User ADMIN = new User("admin", "", List.of(User.MASTERS));
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String CODE = "/responseStatus/code";
    private static final String DECISION = "/annotations/authorization.k8s.io~1decision";

    private final RecordingTrail log = new RecordingTrail(AuditLevel.REQUEST_RESPONSE);
    private final KindSchemas kinds = new KindSchemas(schemas);
    private final ResourceCatalog audited =
            BuiltInKinds.catalog(
                    new ResourceDependencies(
                            kinds,
                            new AdmissionChain(List.of()),
                            () -> NOW,
                            new Random(7),
                            AuditedWrites.to(log.trail()),
                            () -> 0),
                    stores);
    private final ServedApi api =
            new ServedApi(
                            () -> audited,
                            new BuiltInRules(),
                            kinds,
                            new MemoryBudget(1 << 30, System::nanoTime))
                    .audited(log.trail());

    @Test
    void eachWriteOfAControllerIsOneEventOfItsUser() {
        Resource maps = audited.find(configMaps.definition().resource()).orElseThrow();
        RequestContext cleaner = RequestContext.ofController("cleaner");

        ApiObject map = create(maps, "{'metadata':{'name':'a'}}");
        update(maps, map, "{'metadata':{'name':'a'}}");
        maps.patch(
                cleaner,
                map.name(),
                "",
                read(PatchType.MERGE_PATCH, "{'metadata':{'name':'a'}}"),
                DRY_RUN);
        maps.deleteCollection(cleaner, "default", ListOptions.ALL, ApiDeleteOptions.DEFAULT);
        assertThatThrownBy(() -> maps.delete(cleaner, map.name(), ApiDeleteOptions.DEFAULT))
                .isInstanceOf(ApiException.class);

        assertThat(log.shown("/verb", "/requestURI", CODE, "/requestObject/metadata/name"))
                .containsExactly(
                        "create " + MAPS + " 201 a",
                        "update " + MAPS + "/a 200 a",
                        "patch " + MAPS + "/a?dryRun=All 200 a",
                        "deletecollection " + MAPS + " 200 -",
                        "delete " + MAPS + "/a 404 -");
        assertThat(log.shown("/user/username"))
                .startsWith("system:apiserver")
                .endsWith("system:serviceaccount:kube-system:cleaner");
        assertThat(log.shown("/responseObject/items/0/metadata/name")).contains("a");
    }

    @Test
    void aRequestOfTheTransportIsOneEventWithItsDecision() {
        var create =
                new ApiRequest.Create(
                        ApiKind.CONFIG_MAP,
                        tree("{'metadata':{'name':'a','namespace':'default'}}"));

        api.open(ADMIN, "kubelet").send(create);
        api.open(ADMIN, "kubelet").list(ApiKind.CONFIG_MAP, "default", LabelSelector.EVERYTHING);
        assertThatThrownBy(() -> api.open(User.ANONYMOUS, "").send(create))
                .hasMessageContaining("forbidden");

        assertThat(log.shown("/verb", "/userAgent", CODE, DECISION, "/responseObject/kind"))
                .containsExactly(
                        "create kubelet 201 allow ConfigMap",
                        "list kubelet 200 allow ConfigMapList",
                        "create - 403 forbid Status");
    }

    @Test
    void aWatchOfTheTransportStartsAndCompletes() {
        ApiObject first = create(configMaps, "{'metadata':{'name':'a'}}");
        create(configMaps, "{'metadata':{'name':'b'}}");
        var stopping =
                new ApiTransport.WatchListener() {
                    @Override
                    public void unreadable(NamespacedName name, long version) {}

                    @Override
                    public void put(KubeObject object) {
                        Thread.currentThread().interrupt();
                    }

                    @Override
                    public void remove(KubeObject object) {}

                    @Override
                    public void bookmark(long resourceVersion) {}
                };

        assertThatThrownBy(() ->
                        api.open(ADMIN, "")
                                .watch(ApiKind.CONFIG_MAP, first.resourceVersion(), stopping))
                .isInstanceOf(InterruptedException.class);
        log.trail().close();

        assertThat(log.shown("/stage", "/requestURI"))
                .containsExactly(
                        "ResponseStarted /api/v1/configmaps?watch=true",
                        "ResponseComplete /api/v1/configmaps?watch=true");
    }
}

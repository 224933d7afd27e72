package io.leme.gateway.controller.flow;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authz.Action;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FlowConfigControllerTest extends EngineFixture {
    private static final String GROUP = "flowcontrol.apiserver.k8s.io";
    private static final Action VERSION = new Action.OnPath("get", "/version");

    private final Resource flowSchemas = resource(GROUP, "flowschemas");
    private final Resource levels = resource(GROUP, "prioritylevelconfigurations");
    private final RequestMetrics metrics = new RequestMetrics(() -> 0);
    private final FlowControl flows = new FlowControl(600, Duration.ZERO, 0, metrics.flows());
    private final List<FlowConfigController> started = new ArrayList<>();

    @AfterEach
    void stopControllers() {
        started.forEach(FlowConfigController::close);
    }

    @Test
    void standardSchemasClassifyAsInKubernetes() throws Exception {
        startController(true);
        Action lease =
                new Action.OnResource("update", "coordination.k8s.io", "leases", "", "n", "a");
        Action status = new Action.OnResource("patch", "", "nodes", "status", "", "a");
        String account = "system:serviceaccount:kube-system:a";

        assertThat(schemaOf(lease, "root", User.MASTERS)).isEqualTo("exempt");
        assertThat(schemaOf(new Action.OnPath("get", "/readyz/etcd"), "a")).isEqualTo("probes");
        assertThat(schemaOf(new Action.OnPath("get", "/readyzz"), "a")).isEqualTo("global-default");
        assertThat(schemaOf(lease, account)).isEqualTo("system-leader-election");
        assertThat(schemaOf(status, account)).isEqualTo("kube-system-service-accounts");
        assertThat(schemaOf(status, "a", "system:nodes")).isEqualTo("system-node-high");
        assertThat(schemaOf(VERSION, "a", "system:nodes")).isEqualTo("system-nodes");
        assertThat(metrics.scrape())
                .contains(
                        "nominal_limit_seats{priority_level=\"global-default\"} 49.0",
                        "dispatched_requests_total"
                                + "{flow_schema=\"probes\",priority_level=\"exempt\"} 1");
    }

    @Test
    void aSchemaAppliesWhileItsLevelExists() throws Exception {
        startController(true);
        createIn(
                flowSchemas,
                "",
"""
{'metadata':{'name':'own'},'spec':{'priorityLevelConfiguration':{'name':'own'},
 'rules':[{'subjects':[{'kind':'User','user':{'name':'jane'}}],
           'nonResourceRules':[{'verbs':['*'],'nonResourceURLs':['*']}]}]}}
""");
        eventually(
                () -> schema("own").at("/status/conditions/0/reason").asText().equals("NotFound"));
        assertThat(schemaOf(VERSION, "jane")).isEqualTo("global-default");

        createIn(
                levels,
                "",
"""
{'metadata':{'name':'own'},
 'spec':{'type':'Limited','limited':{'limitResponse':{'type':'Reject'}}}}
""");
        eventually(() -> schema("own").at("/status/conditions/0/reason").asText().equals("Found"));
        assertThat(schemaOf(VERSION, "jane")).isEqualTo("own");

        GatewayWrites.delete(levels, new NamespacedName("", "own"));
        eventually(() -> !metrics.scrape().contains("\"own\""));
    }

    @Test
    void changesToStandardObjectsAreUndoneUnlessTheyAreTakenOver() throws Exception {
        startController(true);
        setPrecedence("probes", "true");
        setPrecedence("system-nodes", "false");

        new FlowObjects(flowSchemas, levels, InstantSource.system()).ensureStandard();

        assertThat(schema("probes").at("/spec/matchingPrecedence").asInt()).isEqualTo(2);
        assertThat(schema("system-nodes").at("/spec/matchingPrecedence").asInt()).isEqualTo(7);
        assertThatThrownBy(() -> setPrecedence("catch-all", "false"))
                .hasMessageContaining("spec of 'catch-all' must equal the fixed value");
    }

    @Test
    void aControllerThatOnlyFollowsRestoresNothingAndSetsNoCondition() throws Exception {
        // No controller writes these, because one that is closed still finishes its current step.
        new FlowObjects(flowSchemas, levels, InstantSource.system()).ensureStandard();
        setPrecedence("probes", "true");
        GatewayWrites.delete(levels, new NamespacedName("", "system"));
        long revision = keys.revision();

        startController(false);

        assertThat(schemaOf(VERSION, "a", "system:nodes")).isEqualTo("global-default");
        assertThat(keys.revision()).isEqualTo(revision);
    }

    @Test
    void aLevelThatTheCacheLacksIsNotReportedAsMissing() {
        var objects = new FlowObjects(flowSchemas, levels, InstantSource.system());
        objects.ensureStandard();

        objects.reportLevel(schema("probes"), Set.of());

        assertThat(schema("probes").at("/status/conditions/0/reason").asText()).isEqualTo("Found");
    }

    private void startController(boolean writes) throws InterruptedException {
        started.add(FlowConfigController.start(catalog, flows, InstantSource.system(), writes));
        started.getLast().awaitFirstAttempt();
    }

    private void setPrecedence(String name, String autoupdate) {
        GatewayWrites.edit(
                flowSchemas,
                new NamespacedName("", name),
                "",
                changed -> {
                    changed.withObject("/spec").put("matchingPrecedence", 7);
                    changed.withObject("/metadata/annotations")
                            .put("apf.kubernetes.io/autoupdate-spec", autoupdate);
                });
    }

    private ObjectNode schema(String name) {
        return FlowObjects.read(flowSchemas, ListOptions.ALL).get(name);
    }

    private String schemaOf(Action action, String user, String... groups) {
        List<String> uids = new ArrayList<>();
        assertThat(
                        flows.run(
                                User.authenticated(user, "", List.of(groups)),
                                action,
                                found -> uids.add(found.schemaUid()),
                                () -> true))
                .isPresent();
        return FlowObjects.read(flowSchemas, ListOptions.ALL).values().stream()
                .map(ObjectMeta::of)
                .filter(each -> uids.contains(each.uid()))
                .map(ObjectMeta::name)
                .findFirst()
                .orElseThrow();
    }
}

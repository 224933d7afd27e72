package io.leme.gateway.controller;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamespaceDeletionTest extends FailingAdmissionFixture {
    private static final String TEAM = "{'metadata':{'name':'team'}}";

    private final NamespaceControllerSettings settings =
            new NamespaceControllerSettings(
                    true,
                    false,
                    Optional.empty(),
                    api -> api.group().equals("empty.example"),
                    _ -> _ -> false);
    private final NamespaceReconciler reconciler =
            new NamespaceReconciler(() -> admitted, settings, () -> NOW);

    @BeforeEach
    void deleteANamespaceWithContent() {
        ApiObject team = createIn(namespaces, "", TEAM);
        createIn(configMaps, "team", "{'metadata':{'name':'a'}}");
        createIn(configMaps, "team", "{'metadata':{'name':'b'}}");
        createIn(secrets, "team", "{'metadata':{'name':'s'}}");
        delete(namespaces, team, null);
    }

    @Test
    void kindsAndObjectsWaitForAWebhookTogether() {
        var first = new AtomicBoolean(true);
        Set<String> waiting = ConcurrentHashMap.newKeySet();
        admitWith(request -> {
            if (request.name().equals("a") && first.getAndSet(false)) {
                throw ApiErrors.internal("timeout");
            }
            waiting.add(request.name());
            eventually(() -> waiting.containsAll(List.of("a", "b", "s")));
        });

        assertThat(reconciler.reconcileTerminating("team")).isFalse();

        assertThat(left(configMaps)).isEmpty();
        assertThat(left(secrets)).isEmpty();
    }

    @Test
    void aRefusedDeletionHoldsUpNoOtherObject() {
        admitWith(request -> {
            if (request.name().equals("a")) {
                throw ApiErrors.internal("down");
            }
        });

        assertThat(reconciler.reconcileTerminating("team")).isFalse();
        assertThat(left(configMaps)).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"silent.example, true", "empty.example, false"})
    void aNamespaceWaitsForAnAggregatedServerThatHasNeverAnswered(String group, boolean waits) {
        createIn(
                resource("apiregistration.k8s.io", "apiservices"),
                "",
                """
                {'metadata':{'name':'v1.%s'},'spec':{'group':'%1$s','version':'v1',
                 'groupPriorityMinimum':1,'versionPriority':1,
                 'service':{'namespace':'default','name':'s'}}}
                """
                        .formatted(group));

        assertThat(reconciler.reconcileTerminating("team")).isEqualTo(!waits);
        assertThat(left(configMaps)).isEmpty();
        assertThat(namespaces.list("", ListOptions.ALL.named("team")).items())
                .hasSize(waits ? 1 : 0)
                .allMatch(each -> each.tree().toString().contains("DiscoveryFailed"));
    }

    @Test
    void aKindThatIsProvenEmptyIsNotVisited() {
        var proving =
                new NamespaceControllerSettings(
                        true, false, Optional.empty(), _ -> true, _ -> secrets::equals);

        new NamespaceDeletion(namespaces.get(name("", "team"), ""), namespaces, catalog, proving)
                .deleteContent();

        assertThat(left(configMaps)).isEmpty();
        assertThat(left(secrets)).containsExactly("s");
    }

    @Test
    void aLateAttemptLeavesANewNamespaceOfTheSameNameAlone() {
        var late =
                new NamespaceDeletion(
                        namespaces.get(name("", "team"), ""), namespaces, catalog, settings);
        assertThat(reconciler.reconcileTerminating("team")).isTrue();
        createIn(namespaces, "", TEAM);
        createIn(configMaps, "team", "{'metadata':{'name':'new'}}");

        assertRefused(404, "namespaces \"team\" not found", late::deleteContent);
        assertThat(left(configMaps)).containsExactly("new");
    }

    @Test
    void anAttemptThatIsOvertakenLeavesNewObjectsOfTheSameNamesAlone() {
        var other = new NamespaceReconciler(() -> catalog, settings, () -> NOW);
        var first = new AtomicBoolean(true);
        admitWith(request -> {
            if (request.name().equals("a") && first.getAndSet(false)) {
                assertThat(other.reconcileTerminating("team")).isTrue();
                createIn(namespaces, "", TEAM);
                createIn(configMaps, "team", "{'metadata':{'name':'a'}}");
                createIn(configMaps, "team", "{'metadata':{'name':'b'}}");
            }
        });

        assertThat(reconciler.reconcileTerminating("team")).isTrue();

        assertThat(left(configMaps)).containsExactly("a", "b");
    }
}

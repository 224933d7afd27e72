package io.leme.test.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Faults;
import io.leme.test.Leme;
import io.leme.test.fault.Fault.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/// Runs classes with faults as JUnit runs them.
@Tag("process")
class FaultsTest {
    @BeforeAll
    static void install() {
        BuiltLeme.install();
    }

    @Test
    void faultsHitTheClientsOfTheirTestAlone() {
        JupiterRun run = JupiterRun.of(SingleFaults.class, "");

        assertThat(run.failures()).isEmpty();
        assertThat(run.passed()).hasSize(10);
    }

    @Test
    void aFailureShowsTheSeedAndTheFaults() {
        assertThat(JupiterRun.printedBy(() -> JupiterRun.of(Failing.class, "")))
                .contains(
                        "fails failed. Chaos with seed 42, which -Dleme.chaos=42 repeats.",
                        "Conflict: update configmaps");
    }

    @Test
    void thePropertyReplacesTheSeedOfAClass() {
        assertThat(JupiterRun.printedBy(() -> JupiterRun.of(Failing.class, "-7")))
                .contains("Chaos with seed -7,");
        assertThat(JupiterRun.printedBy(() -> JupiterRun.of(Failing.class, "off")))
                .contains("fails failed. Injected faults:");
    }

    @Test
    void aChaosTestRunsOnceForEachSeed() {
        assertThat(JupiterRun.of(Seeds.class, "").passed())
                .containsExactlyInAnyOrder("seed 5", "seed 6");
        assertThat(JupiterRun.of(Seeds.class, "6").passed()).containsExactly("seed 6");
        assertThat(JupiterRun.of(Seeds.class, "six").failures())
                .map(Throwable::getMessage)
                .containsExactly("leme.chaos is neither a number nor off: six");
    }

    @Test
    void aSelectionWithoutValuesIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Fault.conflict().name())
                .withMessage("no names are given");
    }

    private static ConfigMap settings() {
        return new ConfigMapBuilder().withNewMetadata().withName("settings").endMetadata().build();
    }

    private static KubernetesClient connect(String kubeconfig) {
        return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();
    }

    private static void assertOnlyTheClientConflicts(
            KubernetesClient client, KubernetesClient admin) {
        ConfigMap settings = admin.resource(settings()).create();
        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> client.resource(settings).update())
                .withMessageContaining("injected by FaultRule");
        admin.resource(admin.resource(settings).get()).update();
    }

    @EnableLeme
    static class SingleFaults {
        @Test
        void survivesConflicts(
                KubernetesClient client, @Calm KubernetesClient admin, Faults faults) {
            ConfigMap settings = admin.resource(settings()).create();
            Faults.Rule rule =
                    faults.inject(Fault.conflict().on(Verb.UPDATE).kind("ConfigMap").times(1));

            assertThatThrownBy(() -> client.resource(settings).update())
                    .hasMessageContaining("409");
            client.resource(client.resource(settings).get()).update();

            assertThat(rule.count()).isEqualTo(1);
        }

        @Test
        void closingEndsAFault(
                KubernetesClient client, @Calm KubernetesClient admin, Faults faults) {
            try (Faults.Rule rule = faults.inject(Fault.conflict())) {
                assertOnlyTheClientConflicts(client, admin);
                assertThat(rule.injected()).hasSize(1);
            }

            client.resource(settings()).update();
            assertThat(faults.injected()).singleElement().asString().contains("Conflict: update");
        }

        @Test
        void theOfficialClientMeetsThem(ApiClient client, @Calm ApiClient admin, Faults faults)
                throws ApiException {
            faults.inject(Fault.internalError().on(Verb.GET).name("default"));

            assertThatExceptionOfType(ApiException.class)
                    .isThrownBy(() -> new CoreV1Api(client).readNamespace("default").execute())
                    .matches(refusal -> refusal.getCode() == 500);
            new CoreV1Api(client).readNamespace("kube-system").execute();
            new CoreV1Api(admin).readNamespace("default").execute();
        }

        @Test
        void theKubeconfigMeetsThem(Leme leme, @Calm Leme calm, Faults faults) throws IOException {
            faults.inject(Fault.conflict());

            try (KubernetesClient client = connect(Files.readString(leme.kubeconfig()));
                    KubernetesClient admin = connect(Files.readString(calm.kubeconfig()))) {
                assertOnlyTheClientConflicts(client, admin);
                assertThat(client.getNamespace()).isEqualTo(admin.getNamespace());
            }
        }

        @Test
        void theServerTakesEachFault(Faults faults) {
            Duration length = Duration.ofSeconds(2);
            List.of(
                            Fault.tooManyRequests().on(Verb.values()).probability(0.0001).seed(-1),
                            Fault.delay(length).apiGroup("").subresource("status"),
                            Fault.timeoutAfterWrite().namespace(faults.namespace()),
                            Fault.staleRead(),
                            Fault.watchLag(length),
                            Fault.watchBreak(),
                            Fault.watchExpired().lasting(length),
                            Fault.lostLease(length))
                    .forEach(faults::inject);

            assertThatIllegalStateException()
                    .isThrownBy(() -> faults.inject(Fault.conflict().times(-1)))
                    .withMessageContaining("spec.count");
        }

        @Test
        void withoutFaultsAClientIsTheAdministrator(KubernetesClient client) {
            SelfSubjectReview review = client.resource(new SelfSubjectReview()).create();

            assertThat(review.getStatus().getUserInfo().getGroups()).contains("system:masters");
        }

        @Test
        void aScenarioRunsUntilASeedFails(Leme leme, KubernetesClient admin) {
            List<Faults> runs = new ArrayList<>();
            Faults.Scenario failingLater =
                    faults -> {
                        runs.add(faults);
                        assertThat(runs).hasSize(1);
                    };

            assertThatThrownBy(() -> leme.underChaos(3, failingLater))
                    .hasMessageContaining("Chaos with seed 2,");
            assertThat(runs).map(Faults::namespace).hasSize(2).doesNotHaveDuplicates();
            String account = runs.get(1).user().replaceFirst(".*:", "");
            assertThat(admin.rbac().clusterRoleBindings().withName(account).get()).isNull();
            assertThat(admin.raw("/apis/simulation.leme.io/v1alpha1/faultrules"))
                    .doesNotContain(account);
        }

        @Test
        void aUserIsMadeByHand(Leme leme, KubernetesClient admin) {
            try (Faults faults = leme.newFaults();
                    KubernetesClient client = connect(faults.kubeconfigYaml())) {
                faults.inject(Fault.conflict());
                assertOnlyTheClientConflicts(client, admin);
            }
        }

        @Test
        void aScenarioPassesEachSeed(Leme leme) {
            leme.underChaos(
                    3,
                    faults -> {
                        try (KubernetesClient client = connect(faults.kubeconfigYaml())) {
                            assertThat(client.resource(settings()).serverSideApply()).isNotNull();
                        }
                    });
        }

        @Nested
        class InjectedBeforehand {
            KubernetesClient client;
            @Calm KubernetesClient admin;

            @BeforeEach
            void refuseWrites(Faults faults) {
                faults.inject(Fault.conflict());
            }

            @Test
            void fieldsMeetThem() {
                assertOnlyTheClientConflicts(client, admin);
            }
        }
    }

    @EnableLeme(chaos = 42)
    static class Failing {
        @Test
        void fails(KubernetesClient client, @Calm KubernetesClient admin, Faults faults) {
            faults.inject(Fault.conflict());
            client.resource(admin.resource(settings()).create()).update();
        }
    }

    @EnableLeme
    static class Seeds {
        private final Faults faults;

        Seeds(Faults faults) {
            this.faults = faults;
        }

        @ChaosTest(seeds = 2, from = 5)
        void theSeedReachesTheServer(@Calm KubernetesClient admin, TestInfo test) {
            String rule = faults.user().replaceFirst(".*:", "") + "-1";

            assertThat(admin.raw("/apis/simulation.leme.io/v1alpha1/faultrules/" + rule))
                    .contains("\"seed\":" + test.getDisplayName().replace("seed ", ""));
        }
    }
}

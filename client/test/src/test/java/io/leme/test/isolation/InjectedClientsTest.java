package io.leme.test.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.leme.client.LemeClient;
import io.leme.test.BuiltLeme;
import io.leme.test.EnableLeme;
import io.leme.test.Leme;
import io.leme.test.fault.JupiterRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The clients that tests find in their fields, and those that they build without settings.
@Tag("process")
class InjectedClientsTest {
    private static final String DEVELOPERS = "https://developer.invalid/";
    private static final String NO_CLUSTER = "outside-a-leme-test.invalid";

    private Properties properties;

    @BeforeEach
    void giveTheDeveloperACluster(@TempDir Path folder) throws IOException {
        BuiltLeme.install();
        properties = (Properties) System.getProperties().clone();
        String kubeconfig =
                """
                current-context: a
                contexts: [{name: a, context: {cluster: a}}]
                clusters: [{name: a, cluster: {server: "%s"}}]
                """
                        .formatted(DEVELOPERS);
        System.setProperty(
                "kubeconfig", Files.writeString(folder.resolve("config"), kubeconfig).toString());
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(properties);
    }

    @Test
    void aFieldThatTheTestHasSetStaysAndTheOthersFollowTheTest() {
        JupiterRun.assertPassInTurn(OneInstance.class);
    }

    @Test
    void anInheritedStaticFieldWorksInEachClass() {
        JupiterRun.assertPassInTurn(Base.class, Derived.class);
    }

    @Test
    void theClientsOfAClassSurviveATestThatClosesThem() {
        JupiterRun.assertPassInTurn(Closing.class);
    }

    @Test
    void aDefaultClientReachesTheServerOfItsTestOrNone() {
        JupiterRun.assertPassInTurn(WithOperator.class);

        assertThat(WithOperator.BEFORE_THE_CLASS.url()).contains(NO_CLUSTER);
        assertThat(defaultUrl()).contains(NO_CLUSTER);
    }

    @Test
    void aPropertyLeavesDefaultClientsAlone() {
        System.setProperty("leme.defaultClient", "off");

        JupiterRun.assertPassInTurn(Base.class);

        assertThat(defaultUrl()).isEqualTo(DEVELOPERS);
    }

    @Test
    void aSettingThatOverridesTheKubeconfigIsNamed() {
        System.setProperty("kubernetes.master", DEVELOPERS);

        assertThat(JupiterRun.printedBy(() -> JupiterRun.assertPassInTurn(Idle.class)))
                .contains("may reach another cluster", "KUBERNETES_MASTER is " + DEVELOPERS);
    }

    private static String defaultUrl() {
        return Config.autoConfigure(null).getMasterUrl();
    }

    private static void assertUsable(KubernetesClient client) {
        assertThat(client.getHttpClient().isClosed()).isFalse();
        assertThat(client.namespaces().withName(client.getNamespace()).get().isMarkedForDeletion())
                .isFalse();
    }

    @EnableLeme
    static class Idle {
        @Test
        void run() {}
    }

    @EnableLeme
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance {
        static final KubernetesClient OWN = new KubernetesClientBuilder().build();
        static KubernetesClient initialized = OWN;
        static KubernetesClient ofTheClass;

        KubernetesClient constructed = OWN;
        KubernetesClient assigned;
        KubernetesClient injected;

        @BeforeAll
        void assign(KubernetesClient client) {
            assigned = client;
        }

        @RepeatedTest(2)
        void run(KubernetesClient ofTheTest) {
            assertThat(initialized).isSameAs(OWN);
            assertThat(constructed).isSameAs(OWN);
            assertThat(assigned).isSameAs(ofTheClass);
            assertThat(injected).isSameAs(ofTheTest);
        }

        @AfterAll
        void close() {
            OWN.close();
        }
    }

    @EnableLeme
    static class Base {
        static KubernetesClient client;

        @Test
        void run() {
            assertUsable(client);
        }

        @AfterAll
        static void stillWorks() {
            assertUsable(client);
        }
    }

    static class Derived extends Base {
        @Nested
        class Inner extends Base {}
    }

    @EnableLeme
    static class Closing {
        static KubernetesClient client;
        static LemeClient store;

        @RepeatedTest(2)
        void run(KubernetesClient ofTheTest) {
            assertUsable(client);
            assertUsable(ofTheTest);
            assertThat(store.leases().leases()).isEmpty();

            client.close();
            ofTheTest.close();
            store.close();
        }
    }

    record Configured(String url) implements Extension {}

    /// Has a client from the start and closes it, as the extension of java-operator-sdk does.
    record Operator(KubernetesClient client) implements AfterEachCallback {
        @Override
        public void afterEach(ExtensionContext context) {
            client.close();
        }
    }

    @EnableLeme
    static class WithOperator {
        @RegisterExtension static final Configured BEFORE_THE_CLASS = new Configured(defaultUrl());

        @RegisterExtension
        final Operator operator = new Operator(new KubernetesClientBuilder().build());

        @RepeatedTest(2)
        void run(Leme leme) {
            assertThat(operator.client().getMasterUrl()).hasToString(leme.url() + "/");
            assertThat(operator.client().getNamespace()).isEqualTo(leme.namespace());
            assertUsable(operator.client());
        }
    }
}

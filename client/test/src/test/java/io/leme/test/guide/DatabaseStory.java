package io.leme.test.guide;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Store;

/// The test of the guide.
///
/// It never waits for something that a bug keeps from happening. The operator works in order, so
/// when it has reported on `orders` twice, it has done all that it will ever do about `trial`.
final class DatabaseStory {
    private final KubernetesClient admin;
    private final Store<Database> seen;

    private DatabaseStory(KubernetesClient admin, Store<Database> seen) {
        this.admin = admin;
        this.seen = seen;
    }

    static void lifeOfTwoDatabases(DatabaseOperator operator, KubernetesClient admin) {
        try (operator;
                SharedIndexInformer<Database> informer = admin.resources(Database.class).inform()) {
            new DatabaseStory(admin, informer.getStore()).run(operator);
        }
    }

    private void run(DatabaseOperator operator) {
        operator.start();

        applyAndAwaitReady(Manifests.database("trial", 10));
        admin.resources(Database.class).withName("trial").delete();

        applyAndAwaitReady(Manifests.database("orders", 10));
        String password = password("orders");
        applyAndAwaitReady(Manifests.database("orders", 50));

        assertThat(admin.batch().v1().jobs().withLabel("database", "orders").list().getItems())
                .as("the schema is loaded once")
                .hasSize(1);
        assertThat(password("orders")).as("the password stays").isEqualTo(password);
        assertThat(operator.sql.databases())
                .as("a deleted database is dropped")
                .containsExactly("orders");
    }

    private void applyAndAwaitReady(Database database) {
        Database applied = admin.resource(database).serverSideApply();
        var ready = new Database.Status(applied.getMetadata().getGeneration());
        eventually(() -> {
            Database now = seen.get(applied);
            return now != null && ready.equals(now.getStatus());
        });
    }

    /// A consistent list also waits until the server's cache has the Secret, so that without faults
    /// the operator's later read from that cache is never stale.
    private String password(String name) {
        return Manifests.password(
                admin.secrets().withField("metadata.name", name).list().getItems().get(0));
    }
}

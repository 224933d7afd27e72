package io.leme.test.guide;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Optional;

/// The operator of the guide, with its three bugs.
class DatabaseOperator implements AutoCloseable {
    final KubernetesClient client;
    final SqlServer sql;
    final WorkQueue queue = new WorkQueue();

    DatabaseOperator(KubernetesClient client, SqlServer sql) {
        this.client = client;
        this.sql = sql;
    }

    void start() {
        queue.execute(this::watch);
    }

    void watch() {
        Watcher<Database> watcher =
                new Watcher<>() {
                    @Override
                    public void eventReceived(Action action, Database database) {
                        if (action == Action.DELETED) {
                            queue.execute(() -> sql.drop(database.getMetadata().getName()));
                        } else {
                            queue.execute(() -> reconcile(database));
                        }
                    }

                    @Override
                    public void onClose(WatcherException cause) {
                        queue.execute(DatabaseOperator.this::watch);
                    }
                };
        client.resources(Database.class).watch(watcher);
    }

    void reconcile(Database database) {
        if (database.isReady()) {
            return;
        }
        String name = database.getMetadata().getName();
        Secret secret = findSecret(name).orElseGet(() -> applyNewSecret(name));
        sql.createOrAlter(name, Manifests.password(secret), database.getSpec().maxConnections());
        if (database.getStatus() == null) {
            loadSchema(name);
        }
        reportReady(name, database.getMetadata().getGeneration());
    }

    Optional<Secret> findSecret(String name) {
        ListOptions cached = new ListOptionsBuilder().withResourceVersion("0").build();
        return client.secrets().withField("metadata.name", name).list(cached).getItems().stream()
                .findFirst();
    }

    void loadSchema(String name) {
        Job job = Manifests.schemaJob(name);
        job.getMetadata().setGenerateName(name + "-schema-");
        client.resource(job).create();
    }

    private Secret applyNewSecret(String name) {
        return client.resource(Manifests.secretWithNewPassword(name)).serverSideApply();
    }

    private void reportReady(String name, long generation) {
        Database report = new Database();
        report.getMetadata().setName(name);
        report.setStatus(new Database.Status(generation));
        client.resource(report).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE));
    }

    @Override
    public void close() {
        queue.close();
    }
}

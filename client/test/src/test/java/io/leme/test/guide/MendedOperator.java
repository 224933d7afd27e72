package io.leme.test.guide;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operator of the guide without its bugs.
final class MendedOperator extends DatabaseOperator {
    private volatile @Nullable SharedIndexInformer<Database> informer;

    MendedOperator(KubernetesClient client, SqlServer sql) {
        super(client, sql);
    }

    @Override
    void loadSchema(String name) {
        Job job = Manifests.schemaJob(name);
        job.getMetadata().setName(name + "-schema");
        client.resource(job).serverSideApply();
    }

    @Override
    Optional<Secret> findSecret(String name) {
        return Optional.ofNullable(client.secrets().withName(name).get());
    }

    @Override
    void watch() {
        ResourceEventHandler<Database> handler =
                new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(Database database) {
                        queue.execute(() -> reconcile(database));
                    }

                    @Override
                    public void onUpdate(Database before, Database database) {
                        queue.execute(() -> reconcile(database));
                    }

                    @Override
                    public void onDelete(Database database, boolean finalStateUnknown) {
                        queue.execute(() -> sql.drop(database.getMetadata().getName()));
                    }
                };
        informer = client.resources(Database.class).inform(handler);
    }

    @Override
    public void close() {
        super.close();
        if (informer != null) {
            informer.close();
        }
    }
}

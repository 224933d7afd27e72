package io.leme.test.guide;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/// The custom resource of the guide's operator.
@Group("sql.example")
@Version("v1")
public class Database extends CustomResource<Database.Spec, Database.Status> implements Namespaced {
    private static final long serialVersionUID = 1;

    public record Spec(int maxConnections) {}

    public record Status(long observedGeneration) {}

    boolean isReady() {
        return getStatus() != null
                && getStatus().observedGeneration() == getMetadata().getGeneration();
    }
}

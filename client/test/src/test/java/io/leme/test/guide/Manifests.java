package io.leme.test.guide;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.UUID;

/// The objects of the guide.
final class Manifests {
    private Manifests() {}

    static Database database(String name, int maxConnections) {
        Database database = new Database();
        database.setMetadata(new ObjectMetaBuilder().withName(name).build());
        database.setSpec(new Database.Spec(maxConnections));
        return database;
    }

    static Secret secretWithNewPassword(String database) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(database)
                .endMetadata()
                .addToStringData("password", UUID.randomUUID().toString())
                .build();
    }

    static String password(Secret secret) {
        byte[] bytes = Base64.getDecoder().decode(secret.getData().get("password"));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /// Without a name.
    static Job schemaJob(String database) {
        return new JobBuilder()
                .withNewMetadata()
                .addToLabels("database", database)
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .withRestartPolicy("Never")
                .addNewContainer()
                .withName("load")
                .withImage("registry.example/schema:1")
                .withArgs(database)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}

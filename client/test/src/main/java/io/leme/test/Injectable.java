package io.leme.test;

import java.util.Arrays;
import java.util.Optional;

/// The types that can be injected. They are matched by name, because most are optional
/// dependencies.
enum Injectable {
    LEME("io.leme.test.Leme"),
    FAULTS("io.leme.test.Faults"),
    FABRIC8("io.fabric8.kubernetes.client.KubernetesClient"),
    OFFICIAL("io.kubernetes.client.openapi.ApiClient"),
    STORE("io.leme.client.LemeClient");

    private final String className;

    Injectable(String className) {
        this.className = className;
    }

    static Optional<Injectable> of(Class<?> type) {
        return Arrays.stream(values())
                .filter(each -> each.className.equals(type.getName()))
                .findFirst();
    }
}

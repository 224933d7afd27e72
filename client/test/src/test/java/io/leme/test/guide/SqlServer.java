package io.leme.test.guide;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Stands for the database server outside the cluster.
final class SqlServer {
    private record Settings(String password, int maxConnections) {}

    private final Map<String, Settings> databases = new ConcurrentHashMap<>();

    void createOrAlter(String name, String password, int maxConnections) {
        databases.put(name, new Settings(password, maxConnections));
    }

    void drop(String name) {
        databases.remove(name);
    }

    Set<String> databases() {
        return databases.keySet();
    }
}

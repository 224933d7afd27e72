package io.leme.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A running API server, known by the kubeconfig that it has written.
final class KubernetesServer {
    private static final String LOCAL_PORTS = "simulation.leme.io/local-ports";
    private static final String CONTEXT = "  context:\n";

    private static final String SIMULATION = "simulation.leme.io/v1alpha1";
    private static final String SNAPSHOT = "leme-test";

    private final Path kubeconfig;
    private final String yaml;
    private final String url;
    private final String authority;
    private final String token;
    private final KubernetesRequests requests;
    private final AtomicInteger namespaces = new AtomicInteger();
    private final Leftovers leftovers;
    private final Map<String, String> creationRevisionsByNamespace = new ConcurrentHashMap<>();
    private final Map<String, String> namesByDefinition = new HashMap<>();
    private final Map<String, Path> kubeconfigsByName = new ConcurrentHashMap<>();

    private KubernetesServer(Path kubeconfig, String yaml) {
        this.kubeconfig = kubeconfig;
        this.yaml = yaml;
        this.url = value("server");
        this.authority = value("certificate-authority-data");
        this.token = value("token");
        this.requests =
                new KubernetesRequests(
                        URI.create(url), Base64.getDecoder().decode(authority), token);
        this.leftovers = new Leftovers(requests);
    }

    static KubernetesServer at(Path kubeconfig) {
        try {
            return new KubernetesServer(kubeconfig, Files.readString(kubeconfig));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String url() {
        return url;
    }

    /// Sends requests as the administrator.
    KubernetesRequests requests() {
        return requests;
    }

    Leftovers leftovers() {
        return leftovers;
    }

    /// The certificate that signs the server's, as PEM in Base64.
    String authority() {
        return authority;
    }

    /// The bearer token of the administrator.
    String token() {
        return token;
    }

    /// The server's own file has no namespace, which means `default`. The others are beside it, and
    /// deleted with it.
    Path kubeconfig(String namespace) {
        return namespace.equals("default")
                ? kubeconfig
                : writeKubeconfig(namespace, kubeconfigYaml(namespace));
    }

    /// Writes it once, because a client may be reading it.
    Path writeKubeconfig(String name, String content) {
        return kubeconfigsByName.computeIfAbsent(name, key -> write(name, content));
    }

    private Path write(String name, String content) {
        try {
            return Files.writeString(kubeconfig.resolveSibling("kubeconfig-" + name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String kubeconfigYaml(String namespace) {
        return yaml.replace(CONTEXT, CONTEXT + "    namespace: " + namespace + "\n");
    }

    /// Replaces the snapshot of the cluster.
    void save() {
        String snapshots = "/apis/" + SIMULATION + "/clustersnapshots";
        requests.delete(snapshots + "/" + SNAPSHOT);
        requests.post(snapshots, ofSnapshot("ClusterSnapshot"));
    }

    void reset() {
        requests.post("/apis/" + SIMULATION + "/clusterresets", ofSnapshot("ClusterReset"));
    }

    private static Map<String, ?> ofSnapshot(String kind) {
        return Map.of("apiVersion", SIMULATION, "kind", kind, "metadata", Map.of("name", SNAPSHOT));
    }

    /// Creates a namespace with a new name.
    String createNamespace() {
        while (true) {
            String name = "test-" + namespaces.incrementAndGet();
            Optional<String> revision = requests.createNamespace(name);
            if (revision.isPresent()) {
                creationRevisionsByNamespace.put(name, revision.get());
                return name;
            }
        }
    }

    /// Deletes a namespace from [#createNamespace], and returns when it is empty.
    void deleteNamespace(String name) {
        leftovers.deleteNamespace(
                name, Objects.requireNonNull(creationRevisionsByNamespace.remove(name)));
    }

    /// Replaces the entry of one port in the annotation of a Service.
    ///
    /// @param target empty to remove it
    synchronized void routeService(String namespace, String service, int port, String target) {
        String path = "/api/v1/namespaces/" + namespace + "/services/" + service;
        String present = requests.get(path).text("metadata", "annotations", LOCAL_PORTS);
        String entries =
                Stream.concat(
                                Stream.of(present.split(","))
                                        .map(String::strip)
                                        .filter(each -> !each.startsWith(port + "=")),
                                Stream.of(target.isEmpty() ? "" : port + "=" + target))
                        .filter(each -> !each.isEmpty())
                        .collect(Collectors.joining(","));
        Map<String, ?> annotations =
                Collections.singletonMap(LOCAL_PORTS, entries.isEmpty() ? null : entries);
        Json written = requests.patch(path, Map.of("metadata", Map.of("annotations", annotations)));
        if (!entries.isEmpty()
                && written.text("metadata", "annotations", LOCAL_PORTS + "-seal").isEmpty()) {
            throw new IllegalStateException(
                    "only a cluster with nodes routes Services: use @EnableLeme(nodes = 3)");
        }
    }

    /// Adds the custom resource definitions of files and folders, and returns when their objects
    /// can be created. What was added before is left out, unless a test has deleted it.
    synchronized void define(List<Path> files) {
        files.forEach(file -> define(file.toAbsolutePath().normalize()));
    }

    private void define(Path path) {
        for (String definition : CustomResourceDefinitions.read(path)) {
            try {
                String name = namesByDefinition.get(definition);
                if (name == null || !requests.hasDefinition(name)) {
                    namesByDefinition.put(definition, requests.createDefinition(definition));
                }
            } catch (IllegalStateException e) {
                throw new IllegalStateException(path + ": " + e.getMessage(), e);
            }
        }
    }

    private String value(String key) {
        Matcher line = Pattern.compile("(?m)^ +" + key + ": (.+)$").matcher(yaml);
        if (!line.find()) {
            throw new IllegalStateException(kubeconfig + " has no " + key);
        }
        return line.group(1);
    }

    /// Reads the custom resource definitions of a project.
    static final class CustomResourceDefinitions {
        private static final Pattern FILE_NAME = Pattern.compile(".+\\.(yaml|yml|json)");
        private static final Pattern SEPARATOR = Pattern.compile("(?m)^---.*$");

        private CustomResourceDefinitions() {}

        /// The YAML or JSON documents of a file, or of all files directly in a folder.
        ///
        /// @throws IllegalStateException if there is no file
        static List<String> read(Path path) {
            List<String> documents = new ArrayList<>();
            for (Path file : files(path)) {
                try {
                    SEPARATOR
                            .splitAsStream(Files.readString(file))
                            .filter(document -> !isEmpty(document))
                            .forEach(documents::add);
                } catch (IOException e) {
                    throw new UncheckedIOException(file + " can't be read", e);
                }
            }
            return documents;
        }

        private static boolean isEmpty(String document) {
            return document.lines()
                    .allMatch(line -> line.isBlank() || line.strip().startsWith("#"));
        }

        private static List<Path> files(Path path) {
            if (Files.isRegularFile(path)) {
                return List.of(path);
            }
            try (Stream<Path> found = Files.list(path)) {
                List<Path> files =
                        found.filter(file -> FILE_NAME.matcher(file.toString()).matches())
                                .sorted()
                                .toList();
                if (!files.isEmpty()) {
                    return files;
                }
            } catch (IOException e) {
                throw new IllegalStateException(
                        "the custom resource definitions " + path + " can't be read", e);
            }
            throw new IllegalStateException(path + " has no .yaml, .yml or .json file");
        }
    }
}

package io.leme.launcher.paths;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ControllerSet;
import io.leme.gateway.admission.plugin.LimitRanger;
import io.leme.gateway.cel.DeviceSelectors;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.history.HistoryGroup;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.storage.ObjectStore;
import io.leme.launcher.LemeMain;
import io.leme.launcher.paths.PathLiterals.Use;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.simulation.config.SimulationSettings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Holds the field names in the gateway's code against the schemas, because a misspelt field of a
/// JSON tree reads as absent. A path passes if any message has it: the kind of a tree is not known.
final class PathLiteralsTest {
    private static final ApiMessages MESSAGES = new ApiMessages();

    @Test
    @Tag("slow")
    void everyPathIsInSomeMessageOrInAnotherFormat() throws IOException, URISyntaxException {
        List<ClassModel> classes = new ArrayList<>();
        for (Class<?> member :
                List.of(
                        ObjectMeta.class,
                        BuiltInKinds.class,
                        HttpUrl.class,
                        ObjectStore.class,
                        EncryptionFile.class,
                        ResourceCatalog.class,
                        DeviceSelectors.class,
                        LimitRanger.class,
                        FlowControl.class,
                        GatewayServer.class,
                        HistoryGroup.class,
                        SimulationSettings.class,
                        ControllerSet.class,
                        LemeMain.class)) {
            classes.addAll(moduleOf(member));
        }
        List<Use> uses = PathLiterals.in(classes);
        List<Use> unknown = unknown(uses);
        List<Exemption> exemptions = Exemption.all();

        assertThat(uses).hasSizeGreaterThan(4000);
        Stream<String> wrong =
                unknown.stream()
                        .filter(use -> exemptions.stream().noneMatch(each -> each.covers(use)))
                        .map(use -> "no message has " + use);
        Stream<String> unused =
                exemptions.stream()
                        .filter(each -> unknown.stream().noneMatch(each::covers))
                        .map(each -> "unused in exemptions.txt: " + each);
        assertThat(Stream.concat(wrong, unused)).isEmpty();
    }

    @Test
    void misspeltAndMisplacedFieldsAreFound() throws IOException {
        String file = "PathLiteralsTest$Misspelt.class";
        try (InputStream in = Misspelt.class.getResourceAsStream(file)) {
            List<Use> uses = PathLiterals.in(List.of(ClassFile.of().parse(in.readAllBytes())));

            assertThat(unknown(uses))
                    .extracting(use -> use.path().toString())
                    .containsExactlyInAnyOrder(
                            "spec/nodename",
                            "status/nodeSelector",
                            "spec/containers/image",
                            "spec/containers/0/hostPID",
                            "spec/hostIpc",
                            "spec/hostPid",
                            "spec/prioritty",
                            "status/phaze",
                            "replicass");
        }
    }

    private static List<Use> unknown(List<Use> uses) {
        return uses.stream()
                .filter(use -> !MESSAGES.has(use.path().steps()))
                .filter(use -> !isPrefixedKey(use.path().steps()))
                .toList();
    }

    /// Whether the path is only the key of a label or an annotation, such as `kubernetes.io/os`.
    private static boolean isPrefixedKey(List<String> path) {
        return path.size() == 1 && path.getFirst().contains(".io/");
    }

    /// The main classes of a module, which the build gives as a directory or as a jar.
    private static List<ClassModel> moduleOf(Class<?> member)
            throws IOException, URISyntaxException {
        Path source = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(source)) {
            return classesBelow(source);
        }
        try (FileSystem jar = FileSystems.newFileSystem(source)) {
            return classesBelow(jar.getPath("/"));
        }
    }

    private static List<ClassModel> classesBelow(Path root) throws IOException {
        List<ClassModel> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root.resolve("io/leme"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
                classes.add(ClassFile.of().parse(file));
            }
        }
        return classes;
    }

    /// Has a wrong field, beside right ones, in each way of naming a field. It is never run.
    static final class Misspelt {
        private static final String POINTER = "/spec/nodename";
        private static final List<String> NAMESPACES = List.of("hostNetwork", "hostIpc");

        private Misspelt() {}

        static List<JsonNode> read(JsonNode pod) {
            JsonNode spec = pod.path("spec");
            List<JsonNode> values = new ArrayList<>(List.of(pod.at("/spec/containers/0/image")));
            values.add(pod.at(POINTER));
            values.add(pod.path("status").path("nodeSelector"));
            values.add(spec.path("containers").path("image"));
            for (JsonNode container : spec.path("containers")) {
                values.add(container.has("image") ? container.get("hostPID") : spec);
            }
            for (String namespace : NAMESPACES) {
                values.add(spec.path(namespace));
            }
            Stream.of("hostIPC", "hostPid").forEach(each -> values.add(ofSpec(pod, each)));
            values.add(ofSpec(pod, "prioritty"));
            return values;
        }

        private static JsonNode ofSpec(JsonNode pod, String field) {
            return pod.path("spec").path(field);
        }

        static void write(ObjectNode pod, boolean ran, ValidatedField spec) {
            pod.withObject("/status").put("reason", "").put("phaze", ran ? "Failed" : "Pending");
            spec.at("replicass").nonNegative();
        }
    }
}

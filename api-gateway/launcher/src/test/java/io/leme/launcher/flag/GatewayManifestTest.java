package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.leme.common.process.ShutdownTimeout;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The manifest of a gateway for Kubernetes.
class GatewayManifestTest {
    private static final Path MANIFEST =
            SourceTree.path("config/release/share/kubernetes/gateway.yaml");
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    @TempDir Path directory;

    /// Gateways of one store have the same keys, so none of them may make its own.
    @Test
    void everyKeyIsInAMountedSecret() throws IOException {
        JsonNode pod = deployment().at("/spec/template/spec");
        JsonNode container = pod.at("/containers/0");
        List<String> arguments = new ArrayList<>();
        for (JsonNode argument : container.get("args")) {
            String word = argument.asText().replace("$(POD_IP)", "10.0.0.1");
            arguments.add(word.replace("=/etc/leme/", "=" + directory + "/"));
        }
        for (JsonNode mount : container.get("volumeMounts")) {
            String path = mount.get("mountPath").asText().replace("/etc/leme", "");
            Path secret = Files.createDirectory(Path.of(directory + path));
            for (String file : List.of("ca.crt", "tls.crt", "tls.key")) {
                Files.createFile(secret.resolve(file));
            }
        }

        assertThat(arguments).first().isEqualTo("gateway");
        GatewaySettings settings =
                GatewaySettings.of(
                        GatewaySettings.commandLine(arguments.subList(1, arguments.size())));
        assertThat(settings.notices()).isEmpty();
        assertThat(settings.store().endpoints()).hasSize(3);
        assertThat(settings.store().identity()).isPresent();
        assertThat(settings.identity()).isPresent();
        assertThat(settings.clientAuthority()).isPresent();
        assertThat(settings.tokenKeys()).isPresent();
    }

    /// A gateway that is killed loses the audit events that it has not yet sent.
    @Test
    void kubernetesAndSystemdWaitForTheLongestStop() throws IOException {
        GatewaySettings settings = ParsedFlags.gateway("--etcd-servers=http://127.0.0.1:1");
        long longest =
                settings.serving().shutdown().longest().plus(ShutdownTimeout.LIMIT).toSeconds();

        long grace = deployment().at("/spec/template/spec/terminationGracePeriodSeconds").asLong();

        assertThat(grace).isGreaterThan(longest);
        assertThat(Files.readAllLines(MANIFEST.resolveSibling("../systemd/leme-gateway.service")))
                .contains("TimeoutStopSec=" + grace);
    }

    private static JsonNode deployment() throws IOException {
        try (var objects = YAML.readerFor(JsonNode.class).<JsonNode>readValues(MANIFEST.toFile())) {
            return objects.readAll().stream()
                    .filter(object -> object.path("kind").asText().equals("Deployment"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}

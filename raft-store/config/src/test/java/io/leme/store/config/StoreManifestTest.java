package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.StoreSettings.Request;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// The manifest of a store, with its pods' arguments and variables as kubelet makes them.
class StoreManifestTest {
    private static final Path MANIFEST =
            SourceTree.path("config/release/share/kubernetes/store.yaml");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

    /// In the place of the mounted Secret.
    @TempDir Path secret;

    private final Map<String, String> variables = new HashMap<>();
    private List<?> arguments;

    @BeforeEach
    void read() throws IOException {
        List<?> objects;
        try (Reader text = Files.newBufferedReader(MANIFEST)) {
            var yaml = new Yaml(new SafeConstructor(new LoaderOptions()));
            objects = StreamSupport.stream(yaml.loadAll(text).spliterator(), false).toList();
        }
        for (String file : List.of("ca.crt", "tls.crt", "tls.key")) {
            Files.createFile(secret.resolve(file));
        }
        ((Map<?, ?>) at(kind(objects, "ConfigMap"), "data"))
                .forEach((name, value) ->
                        variables.put(
                                (String) name,
                                ((String) value).replace("/etc/leme/tls", secret.toString())));
        Object pod = at(kind(objects, "StatefulSet"), "spec", "template", "spec");
        Object container = ((List<?>) at(pod, "containers")).getFirst();
        arguments = (List<?>) at(container, "args");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void eachPodIsAMemberOfOneClusterWithTls(int ordinal) {
        String name = "leme-store-" + ordinal;

        StoreSettings settings = start(name);

        assertThat(settings.warnings()).isEmpty();
        assertThat(settings.cluster().members())
                .hasSize(3)
                .filteredOn(member -> member.id() == settings.member().id())
                .singleElement()
                .satisfies(member -> assertThat(member.name()).isEqualTo(name));
        assertThat(settings.member().urls().peer())
                .singleElement()
                .hasToString("https://" + name + ".leme-store-members:2380");
        Security security = settings.member().security();
        assertThat(security.client().orElseThrow().trustedAuthority()).isPresent();
        assertThat(security.peer().orElseThrow().trustedAuthority()).isPresent();
    }

    /// As the comment in the manifest says.
    @Test
    void anotherSchemeAndNoFilesSwitchTlsOff() {
        variables.keySet().removeIf(name -> name.matches("ETCD_.*(_FILE|_AUTH|_CN|_IDENTITY)"));
        variables.put("SCHEME", "http");

        StoreSettings settings = start("leme-store-0");

        assertThat(settings.member().security()).isEqualTo(SettingsFixture.NO_SECURITY);
        assertThat(settings.member().urls().listenPeers())
                .extracting(URI::getScheme)
                .containsExactly("http");
    }

    private StoreSettings start(String podName) {
        variables.put("POD_NAME", podName);
        List<String> words =
                arguments.stream()
                        .map(word ->
                                VARIABLE.matcher((String) word)
                                        .replaceAll(found -> variables.get(found.group(1))))
                        .toList();
        assertThat(words).first().isEqualTo("store");
        Request request = StoreSettings.parse(words.subList(1, words.size()), variables);
        return ((Request.Start) request).settings();
    }

    private static Object kind(List<?> objects, String kind) {
        return objects.stream()
                .filter(object -> at(object, "kind").equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private static Object at(Object node, String... path) {
        Object found = node;
        for (String name : path) {
            found = ((Map<?, ?>) found).get(name);
        }
        return found;
    }
}

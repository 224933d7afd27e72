package io.leme.store.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.store.config.InvalidSettingsException;
import io.leme.store.rpc.discovery.DiscoveryRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistrationTest {
    private final ListRegistry registry = new ListRegistry();

    @Test
    void aMemberWaitsForTheServiceAndThenForTheOthers() {
        registry.down = true;
        var registration =
                new Registration(
                        registry,
                        _ -> {
                            if (!registry.down) {
                                registry.register("b", "b=http://b:1");
                                registry.register("c", "c=http://c:1");
                            }
                            registry.down = false;
                        });

        assertThat(registration.join("a", "a=http://a:1")).isEqualTo("a=http://a:1,b=http://b:1");
    }

    @Test
    void aFullClusterTakesOnlyThoseThatHaveRegistered() {
        registry.register("a", "a=http://a:1");
        registry.register("b", "b=http://b:1");

        assertThat(join("b")).isEqualTo("a=http://a:1,b=http://b:1");
        assertRefused("cluster is full");
        assertThat(registry.entries).hasSize(2);
    }

    @Test
    void aTokenNeedsASize() {
        registry.size = Optional.empty();
        assertRefused("size key not found");
        registry.size = Optional.of("0");
        assertRefused("size key is bad");
    }

    private void assertRefused(String reason) {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> join("c"))
                .withMessageContaining(reason);
    }

    private String join(String name) {
        return new Registration(
                        registry,
                        _ -> {
                            throw new AssertionError("there is nothing to wait for");
                        })
                .join(name, name + "=http://" + name + ":1");
    }

    private static final class ListRegistry implements DiscoveryRegistry {
        final List<Entry> entries = new ArrayList<>();
        Optional<String> size = Optional.of("2");
        boolean down;

        @Override
        public Optional<String> size() throws IOException {
            if (down) {
                throw new IOException("connection refused");
            }
            return size;
        }

        @Override
        public List<Entry> entries() {
            return entries.reversed();
        }

        @Override
        public void register(String memberId, String peerUrls) {
            entries.add(new Entry(memberId, peerUrls, entries.size()));
        }

        @Override
        public void close() {}
    }
}

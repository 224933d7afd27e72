package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateDirectoryTest {
    @Test
    void aKeyWithoutItsCertificateIsNotReplaced(@TempDir Path root) throws Exception {
        Path key = Files.writeString(root.resolve("apiserver.key"), "the operator's");
        var generated = new IdentityFiles(root.resolve("server.crt"), root.resolve("server.key"));

        assertThatThrownBy(() -> new CertificateDirectory(root).link(generated))
                .hasMessageContaining(key + " is not part of a pair");
        assertThat(key).hasContent("the operator's");
    }
}

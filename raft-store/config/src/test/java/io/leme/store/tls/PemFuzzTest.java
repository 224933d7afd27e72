package io.leme.store.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.pem.PemFile;
import io.leme.common.pem.UnusablePemException;
import io.leme.common.x509.SampleChain;
import io.leme.common.x509.der.Der;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.store.storage.files.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// The input is a PEM file, or the DER in a block of each label.
class PemFuzzTest implements FuzzTarget {
    private static final List<String> LABELS = List.of("CERTIFICATE", "PRIVATE KEY", "PUBLIC KEY");

    private final ScratchDirectory scratch = new ScratchDirectory();

    private interface Reading {
        Object from(PemFile file) throws IOException;
    }

    @Override
    public List<byte[]> seeds() throws Exception {
        List<byte[]> seeds = new ArrayList<>();
        for (String algorithm : List.of("EC", "Ed25519")) {
            KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
            byte[] key = keys.getPrivate().getEncoded();
            seeds.addAll(
                    List.of(
                            key,
                            keys.getPublic().getEncoded(),
                            FuzzInputs.bytes("text\n" + block("PRIVATE KEY", key))));
        }
        byte[] certificate = SampleChain.leafOf("leaf dns=a");
        seeds.addAll(List.of(certificate, FuzzInputs.bytes(block("CERTIFICATE", certificate))));
        return seeds;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        Path path = scratch.emptied().resolve("pem");
        boolean isDer = input.length > 0 && input[0] == Der.SEQUENCE;
        List<Reading> readings =
                List.of(PemFile::certificates, PemFile::privateKey, PemFile::publicKey);
        String blocks =
                isDer
                        ? LABELS.stream()
                                .map(label -> block(label, input))
                                .collect(Collectors.joining())
                        : "";
        var file = new PemFile(Files.write(path, isDer ? FuzzInputs.bytes(blocks) : input));
        boolean accepted = false;
        for (Reading reading : readings) {
            try {
                accepted |= reading.from(file) != null;
            } catch (UnusablePemException refused) {
                assertThat(refused).hasMessageStartingWith(path.toString());
            }
        }
        return accepted;
    }

    @Test
    void deepNestingIsRefused() throws IOException {
        assertThat(accepts(FuzzInputs.bytes("0\200".repeat(20_000) + "\0".repeat(40_000))))
                .isFalse();
    }

    private static String block(String label, byte[] der) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(der), label);
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (4 << 20) + 1000L * inputBytes;
    }

    @Override
    public int inputsPerRound() {
        return 150;
    }
}

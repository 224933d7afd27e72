package io.leme.machinery.pki;

import io.leme.common.file.DurableFiles;
import io.leme.common.tls.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The signing keys that all machines of a cluster share: three CAs and the key of service account
/// tokens. They are replaced in three steps, so that machines which are one step apart still accept
/// each other: trust the new keys, sign with them, and stop trusting the old ones.
///
/// The first certificate in a file is the one that signs. The old CA cross-signs the new one, so
/// that clients which have read only the old one can verify servers until the next replacement.
///
/// @param generation the number of steps so far
/// @param files PEM texts by their paths in the directory of keys
public record ClusterKeys(long generation, Map<String, String> files) {
    static final String CROSS_SIGNED = ".cross.crt";
    private static final String NEXT_KEY = ".next.key";
    private static final String KEY = ".key";
    private static final String CERTIFICATES = ".crt";
    private static final String GENERATION = "generation";
    private static final List<String> PAIRS =
            List.of("ca", "signer/ca", "front-proxy/ca", "service-accounts");

    /// In the order in which they are written.
    private static final List<String> SUFFIXES = List.of(CROSS_SIGNED, KEY, CERTIFICATES, NEXT_KEY);

    /// How far a replacement has come.
    public enum Phase {
        NO_REPLACEMENT,
        OLD_KEYS_SIGN,
        NEW_KEYS_SIGN
    }

    public ClusterKeys {
        files = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(files)));
    }

    /// @throws PkiException if a key or its certificate is missing or damaged
    public static ClusterKeys read(Path folder) throws IOException {
        return read(folder, PAIRS);
    }

    /// Reads the keys of a machine, which may not have the signer's CA yet.
    public static ClusterKeys readExisting(Path folder) throws IOException {
        boolean signs = Files.exists(folder.resolve("signer"));
        return read(
                folder, PAIRS.stream().filter(pair -> signs || !pair.equals("signer/ca")).toList());
    }

    private static ClusterKeys read(Path folder, List<String> pairs) throws IOException {
        Map<String, String> files = new HashMap<>();
        for (String pair : pairs) {
            var _ =
                    new IdentityFiles(
                                    folder.resolve(pair + CERTIFICATES), folder.resolve(pair + KEY))
                            .readPair();
            for (String suffix : SUFFIXES) {
                if (Files.exists(folder.resolve(pair + suffix))) {
                    files.put(pair + suffix, Files.readString(folder.resolve(pair + suffix)));
                }
            }
        }
        Path counter = folder.resolve(GENERATION);
        try {
            return new ClusterKeys(
                    Files.exists(counter) ? Long.parseLong(Files.readString(counter).strip()) : 0,
                    files);
        } catch (NumberFormatException damaged) {
            throw new PkiException(counter + " is not a number", damaged);
        }
    }

    /// Replaces one file after the other, so the caller has to repeat it after a crash.
    public void writeTo(Path folder) throws IOException {
        for (String pair : PAIRS) {
            Path parent = folder.resolve(pair).resolveSibling("");
            DurableFiles.createPrivate(parent);
            for (String suffix : SUFFIXES) {
                Path file = folder.resolve(pair + suffix);
                String text = files.get(pair + suffix);
                if (text == null) {
                    Files.deleteIfExists(file);
                } else if (suffix.endsWith(KEY)) {
                    DurableFiles.writeSecret(file, text);
                } else {
                    DurableFiles.writePublic(file, text);
                }
            }
            DurableFiles.sync(parent);
        }
        DurableFiles.writePublic(folder.resolve(GENERATION), generation + "\n");
        DurableFiles.sync(folder);
    }

    public Phase phase() {
        if (files.containsKey("ca" + NEXT_KEY)) {
            return Phase.OLD_KEYS_SIGN;
        }
        boolean trustsOld = files.containsKey("ca" + CROSS_SIGNED) && certificates("ca").size() > 1;
        return trustsOld ? Phase.NEW_KEYS_SIGN : Phase.NO_REPLACEMENT;
    }

    /// The keys after the next step of a replacement.
    public ClusterKeys next(Instant now, SecureRandom random) {
        Map<String, String> next = new HashMap<>(files);
        for (String pair : PAIRS) {
            next.remove(pair + NEXT_KEY);
            step(pair, now, random).forEach((suffix, text) -> next.put(pair + suffix, text));
        }
        return new ClusterKeys(generation + 1, next);
    }

    /// The files that change, by suffix.
    private Map<String, String> step(String pair, Instant now, SecureRandom random) {
        List<X509Certificate> trusted = certificates(pair);
        return switch (phase()) {
            case NO_REPLACEMENT -> {
                // A name of its own, because some clients look up an issuer by name alone.
                String name = "%s-%08x".formatted(PkiDirectory.AUTHORITY_NAME, random.nextInt());
                Identity created = CertificateAuthority.create(name, now, random).self();
                yield Map.of(
                        CERTIFICATES,
                        PemFiles.bundle(trusted) + PemFiles.bundle(created.chain()),
                        NEXT_KEY,
                        PemFiles.keyText(created));
            }
            case OLD_KEYS_SIGN -> {
                var old =
                        new Identity(
                                trusted.getFirst(), PemFiles.privateKey(pair, file(pair + KEY)));
                var crossSigned =
                        new CertificateAuthority(old, random).crossSign(trusted.getLast(), now);
                yield Map.of(
                        KEY,
                        file(pair + NEXT_KEY),
                        CERTIFICATES,
                        PemFiles.bundle(trusted.reversed()),
                        CROSS_SIGNED,
                        PemFiles.text(crossSigned));
            }
            case NEW_KEYS_SIGN -> Map.of(CERTIFICATES, PemFiles.text(trusted.getFirst()));
        };
    }

    private List<X509Certificate> certificates(String pair) {
        return PemFiles.certificates(pair, file(pair + CERTIFICATES));
    }

    private String file(String name) {
        return Optional.ofNullable(files.get(name))
                .orElseThrow(() -> new PkiException(name + " is missing"));
    }

    /// Without the keys.
    @Override
    public String toString() {
        return "keys of generation " + generation;
    }
}

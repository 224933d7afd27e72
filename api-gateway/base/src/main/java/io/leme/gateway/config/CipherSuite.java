package io.leme.gateway.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The cipher suites that Go knows, by their standard names, the preferred ones first.
public enum CipherSuite {
    TLS_AES_128_GCM_SHA256(Grade.TLS_13),
    TLS_AES_256_GCM_SHA384(Grade.TLS_13),
    TLS_CHACHA20_POLY1305_SHA256(Grade.TLS_13),
    TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256(Grade.AEAD),
    TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256(Grade.AEAD),
    TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384(Grade.AEAD),
    TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384(Grade.AEAD),
    TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256(Grade.AEAD),
    TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256(Grade.AEAD),
    TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA(Grade.CBC),
    TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA(Grade.CBC),
    TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA(Grade.CBC),
    TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA(Grade.CBC),
    TLS_RSA_WITH_AES_128_GCM_SHA256(Grade.INSECURE),
    TLS_RSA_WITH_AES_256_GCM_SHA384(Grade.INSECURE),
    TLS_RSA_WITH_AES_128_CBC_SHA(Grade.INSECURE),
    TLS_RSA_WITH_AES_256_CBC_SHA(Grade.INSECURE),
    TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256(Grade.NEVER_OFFERED),
    TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256(Grade.NEVER_OFFERED),
    TLS_RSA_WITH_AES_128_CBC_SHA256(Grade.NEVER_OFFERED),
    TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA(Grade.NEVER_OFFERED),
    TLS_RSA_WITH_3DES_EDE_CBC_SHA(Grade.NEVER_OFFERED),
    TLS_ECDHE_ECDSA_WITH_RC4_128_SHA(Grade.NEVER_OFFERED),
    TLS_ECDHE_RSA_WITH_RC4_128_SHA(Grade.NEVER_OFFERED),
    TLS_RSA_WITH_RC4_128_SHA(Grade.NEVER_OFFERED);

    /// When a suite is offered.
    public enum Grade {
        /// Always: as in Go, the suites of TLS 1.3 can't be configured.
        TLS_13,
        /// Unless others are named.
        AEAD,
        /// If it is named.
        CBC,
        /// If it is named. It has no forward secrecy.
        INSECURE,
        /// Not even if it is named, because it is broken.
        NEVER_OFFERED
    }

    private final Grade grade;

    CipherSuite(Grade grade) {
        this.grade = grade;
    }

    public Grade grade() {
        return grade;
    }

    /// Finds a suite by its name, or by the older one that Go has for those with ChaCha20.
    public static Optional<CipherSuite> named(String name) {
        String full = name.endsWith("_WITH_CHACHA20_POLY1305") ? name + "_SHA256" : name;
        return Stream.of(values()).filter(each -> each.name().equals(full)).findFirst();
    }

    public static List<CipherSuite> of(Grade grade) {
        return Stream.of(values()).filter(each -> each.grade == grade).toList();
    }
}

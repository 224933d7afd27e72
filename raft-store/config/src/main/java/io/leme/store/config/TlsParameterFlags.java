package io.leme.store.config;

import io.leme.store.config.PortTlsSettings.Parameters;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/// Parses the flags for TLS versions and cipher suites, which apply to both ports.
record TlsParameterFlags(FlagValues values) {
    private static final String NEW = "TLS1.3";
    private static final String OLD = "TLS1.2";

    /// The suites that Go has and Java has switched off.
    private static final Pattern INSECURE =
            Pattern.compile(
                    "TLS_RSA_WITH_AES_(128_(CBC_SHA(256)?|GCM_SHA256)|256_(CBC_SHA|GCM_SHA384))"
                            + "|TLS_(ECDHE_)?RSA_WITH_3DES_EDE_CBC_SHA"
                            + "|TLS_(RSA|ECDHE_RSA|ECDHE_ECDSA)_WITH_RC4_128_SHA");

    Parameters parameters() {
        String lowest = version("--tls-min-version", OLD);
        String highest = version("--tls-max-version", NEW);
        if (lowest.compareTo(highest) > 0) {
            values.problem("--tls-min-version is above --tls-max-version");
        }
        List<String> names = values.list("--cipher-suites");
        if (!names.isEmpty() && lowest.equals(NEW)) {
            values.problem("cipher suites cannot be configured when only TLS1.3 is enabled");
        }
        List<String> suites = names.isEmpty() ? List.of() : suites(names);
        if (!names.isEmpty() && suites.isEmpty()) {
            lowest = highest;
            values.warn(
                    "--cipher-suites has no usable suite of TLS 1.2: %s is used with its defaults"
                            .formatted(highest));
        }
        List<String> protocols = new ArrayList<>();
        if (highest.equals(NEW)) {
            protocols.add("TLSv1.3");
        }
        if (lowest.equals(OLD)) {
            protocols.add("TLSv1.2");
        }
        return new Parameters(protocols, suites);
    }

    private String version(String flag, String otherwise) {
        String text = values.text(flag);
        if (text.equals(OLD) || text.equals(NEW)) {
            return text;
        }
        if (!text.isEmpty()) {
            values.problem(flag, "is not TLS1.2 or TLS1.3");
        }
        return otherwise;
    }

    /// The suites of TLS 1.2 among `names`. Those of TLS 1.3 are always on, as in etcd.
    private List<String> suites(List<String> names) {
        Set<String> supported = supported();
        List<String> suites = new ArrayList<>();
        for (String name : names) {
            String suite = name.replaceFirst("_POLY1305$", "_POLY1305_SHA256");
            if (supported.contains(suite)) {
                suites.add(suite);
            } else if (INSECURE.matcher(suite).matches()) {
                values.warn("--cipher-suites: " + name + " is not offered, because it is insecure");
            } else {
                values.problem("--cipher-suites: unexpected TLS cipher suite " + name);
            }
        }
        return suites.stream().filter(suite -> suite.contains("_WITH_")).distinct().toList();
    }

    private static Set<String> supported() {
        try {
            return Set.of(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java has TLS", missing);
        }
    }
}

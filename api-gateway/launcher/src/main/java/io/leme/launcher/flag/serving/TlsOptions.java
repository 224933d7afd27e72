package io.leme.launcher.flag.serving;

import io.leme.gateway.config.CipherSuite;
import io.leme.gateway.config.KeyExchange;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.TlsPolicy;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The options about TLS handshakes.
final class TlsOptions {
    private static final Option MIN_VERSION =
            new Option(
                    "--tls-min-version",
                    "VERSION",
                    "VersionTLS12",
                    "VersionTLS12 or VersionTLS13.");
    private static final Option SUITES =
            new Option(
                    "--tls-cipher-suites",
                    "NAME[,NAME...]",
                    "Cipher suites of TLS 1.2, as Go names them (default: ECDHE with"
                            + " AES-GCM or ChaCha20).");
    private static final Option CURVES =
            new Option(
                    "--tls-curve-preferences",
                    "ID[,ID...]",
                    "Key exchanges: 4588 (X25519MLKEM768), 29 (X25519), 23 (P-256), 24"
                            + " (P-384), 25 (P-521).");
    private static final Option SNI =
            new Option(
                    "--tls-sni-cert-key",
                    "CERT,KEY[:NAME,...]",
                    "A certificate for these names, or for those that it has. May be repeated.");
    private static final Option NO_HTTP2 =
            Option.ofSwitch("--disable-http2-serving", "false", "Whether only HTTP/1.1 is served.");

    static final List<Option> ALL = List.of(MIN_VERSION, SUITES, CURVES, SNI, NO_HTTP2);

    /// RFC 7540 asks for one of these, and kube-apiserver does not start without.
    private static final List<CipherSuite> FOR_HTTP2 =
            List.of(
                    CipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
                    CipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256);

    private TlsOptions() {}

    static TlsPolicy policy(OptionValues values, List<String> problems, List<String> notices) {
        boolean http2 = !values.isOn(NO_HTTP2);
        List<CipherSuite> suites = suites(values, problems, notices);
        boolean tls12 = acceptsTls12(values, problems);
        if (tls12 && http2 && Collections.disjoint(suites, FOR_HTTP2)) {
            problems.add(
                    "%s: HTTP/2 needs %s or %s"
                            .formatted(SUITES.name(), FOR_HTTP2.getFirst(), FOR_HTTP2.getLast()));
        }
        return new TlsPolicy(tls12 ? suites : List.of(), keyExchanges(values, problems), http2);
    }

    private static boolean acceptsTls12(OptionValues values, List<String> problems) {
        String version = values.text(MIN_VERSION);
        switch (version) {
            case "", "VersionTLS12", "VersionTLS13" -> {}
            case "VersionTLS10", "VersionTLS11" ->
                    problems.add(MIN_VERSION.name() + ": no version before TLS 1.2 is served");
            default ->
                    problems.add(MIN_VERSION.name() + ": unknown tls version \"" + version + "\"");
        }
        return !version.equals("VersionTLS13");
    }

    private static List<CipherSuite> suites(
            OptionValues values, List<String> problems, List<String> notices) {
        List<String> names = values.list(SUITES);
        if (names.isEmpty()) {
            return TlsPolicy.STANDARD.tls12();
        }
        Map<CipherSuite.Grade, List<CipherSuite>> byGrade = new EnumMap<>(CipherSuite.Grade.class);
        for (String name : names) {
            CipherSuite.named(name)
                    .ifPresentOrElse(
                            suite ->
                                    byGrade.computeIfAbsent(suite.grade(), _ -> new ArrayList<>())
                                            .add(suite),
                            () ->
                                    problems.add(
                                            "%s: Cipher suite %s not supported or doesn't exist"
                                                    .formatted(SUITES.name(), name)));
        }
        List<CipherSuite> offered = new ArrayList<>();
        byGrade.forEach((grade, suites) -> {
            switch (grade) {
                case TLS_13 -> {}
                case AEAD, CBC -> offered.addAll(suites);
                case INSECURE -> {
                    offered.addAll(suites);
                    notices.add(SUITES.name() + " has insecure cipher suites: " + suites);
                }
                case NEVER_OFFERED ->
                        notices.add(
                                SUITES.name()
                                        + " has broken cipher suites, which are not offered: "
                                        + suites);
            }
        });
        return offered;
    }

    private static List<KeyExchange> keyExchanges(OptionValues values, List<String> problems) {
        List<KeyExchange> chosen = new ArrayList<>();
        for (String id : values.list(CURVES)) {
            Optional<KeyExchange> known =
                    Stream.of(KeyExchange.values())
                            .filter(each -> id.equals(String.valueOf(each.id())))
                            .findFirst();
            if (known.isEmpty()) {
                problems.add(CURVES.name() + ": curve preference " + id + " is not supported");
            } else if (chosen.contains(known.get())) {
                problems.add(CURVES.name() + ": duplicate curve preference " + id);
            }
            known.ifPresent(chosen::add);
        }
        return chosen;
    }

    static List<SniCertificate> sniCertificates(OptionValues values, List<String> problems) {
        List<SniCertificate> certificates = new ArrayList<>();
        for (String value : values.isGiven(SNI) ? values.all(SNI) : List.<String>of()) {
            String[] parts = value.split(":", 2);
            List<String> files = words(parts[0]);
            List<String> names = parts.length > 1 ? words(parts[1]) : List.of();
            if (files.size() != 2 || files.contains("") || names.contains("")) {
                problems.add(SNI.name() + ": " + value + " is not of the form " + SNI.valueName());
            } else {
                certificates.add(
                        new SniCertificate(
                                new IdentityFiles(path(files.getFirst()), path(files.getLast())),
                                names));
            }
        }
        return certificates;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).toList();
    }

    private static Path path(String file) {
        return Path.of(file).toAbsolutePath().normalize();
    }
}

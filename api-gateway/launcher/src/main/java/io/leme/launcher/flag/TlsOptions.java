package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.CipherSuite;
import io.leme.gateway.config.KeyExchange;
import io.leme.gateway.config.SniCertificate;
import io.leme.gateway.config.TlsPolicy;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.pki.IdentityFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads the flags for TLS handshakes.
final class TlsOptions {

    /// RFC 7540 asks for one of these, and kube-apiserver does not start without.
    private static final List<CipherSuite> FOR_HTTP2 =
            List.of(
                    CipherSuite.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
                    CipherSuite.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256);

    private TlsOptions() {}

    static TlsPolicy policy(CommandLine line) {
        boolean http2 = !line.isOn("--disable-http2-serving");
        List<CipherSuite> suites = suites(line);
        boolean tls12 = acceptsTls12(line);
        if (tls12 && http2 && Collections.disjoint(suites, FOR_HTTP2)) {
            line.problem(
                    "--tls-cipher-suites: HTTP/2 needs %s or %s"
                            .formatted(FOR_HTTP2.getFirst(), FOR_HTTP2.getLast()));
        }
        return new TlsPolicy(tls12 ? suites : List.of(), keyExchanges(line), http2);
    }

    /// The host names and addresses of `--tls-san`, in lower case.
    static List<String> alternativeNames(CommandLine line) {
        return alternativeNames(line, "--tls-san");
    }

    static List<String> alternativeNames(CommandLine line, String flag) {
        List<String> names =
                line.list(flag).stream()
                        .map(name -> name.strip().toLowerCase(Locale.ROOT))
                        .distinct()
                        .toList();
        for (String name : names) {
            if (IpAddress.parse(name).isEmpty() && !isHostName(name)) {
                line.problem(flag + ": " + name + " is neither a DNS name nor an IP address");
            }
        }
        return names;
    }

    /// Digits and dots alone are a mistyped address.
    private static boolean isHostName(String name) {
        return NameRules.dnsSubdomain(name.replaceFirst("^\\*\\.", "")).isEmpty()
                && !name.matches("[0-9.]+");
    }

    private static boolean acceptsTls12(CommandLine line) {
        String version = line.text("--tls-min-version");
        switch (version) {
            case "", "VersionTLS12", "VersionTLS13" -> {}
            case "VersionTLS10", "VersionTLS11" ->
                    line.problem("--tls-min-version: no version before TLS 1.2 is served");
            default -> line.problem("--tls-min-version: unknown tls version \"" + version + "\"");
        }
        return !version.equals("VersionTLS13");
    }

    private static List<CipherSuite> suites(CommandLine line) {
        String flag = "--tls-cipher-suites";
        if (line.list(flag).isEmpty()) {
            return TlsPolicy.STANDARD.tls12();
        }
        Map<CipherSuite.Grade, List<CipherSuite>> byGrade = new EnumMap<>(CipherSuite.Grade.class);
        String unknown = "Cipher suite %s not supported or doesn't exist";
        for (CipherSuite suite : FlagChecks.each(line, flag, CipherSuite::named, unknown)) {
            byGrade.computeIfAbsent(suite.grade(), _ -> new ArrayList<>()).add(suite);
        }
        List<CipherSuite> offered = new ArrayList<>();
        byGrade.forEach((grade, suites) -> {
            switch (grade) {
                case TLS_13 -> {}
                case AEAD, CBC -> offered.addAll(suites);
                case INSECURE -> {
                    offered.addAll(suites);
                    line.warn("--tls-cipher-suites has insecure cipher suites: " + suites);
                }
                case NEVER_OFFERED ->
                        line.warn(
                                "--tls-cipher-suites has broken cipher suites, which are"
                                        + " not offered: "
                                        + suites);
            }
        });
        return offered;
    }

    private static List<KeyExchange> keyExchanges(CommandLine line) {
        String flag = "--tls-curve-preferences";
        List<KeyExchange> chosen =
                FlagChecks.each(
                        line, flag, TlsOptions::curve, "curve preference %s is not supported");
        chosen.stream()
                .filter(each -> Collections.frequency(chosen, each) > 1)
                .forEach(each -> line.problem(flag + ": duplicate curve preference " + each.id()));
        return chosen;
    }

    private static Optional<KeyExchange> curve(String id) {
        return Stream.of(KeyExchange.values())
                .filter(each -> id.equals(String.valueOf(each.id())))
                .findFirst();
    }

    static List<SniCertificate> sniCertificates(CommandLine line) {
        List<SniCertificate> certificates = new ArrayList<>();
        for (String value : line.all("--tls-sni-cert-key")) {
            String[] parts = value.split(":", 2);
            List<String> files = words(parts[0]);
            List<String> names = parts.length > 1 ? words(parts[1]) : List.of();
            if (files.size() != 2 || files.contains("") || names.contains("")) {
                line.problem(
                        "--tls-sni-cert-key: " + value + " is not of the form CERT,KEY[:NAME,...]");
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

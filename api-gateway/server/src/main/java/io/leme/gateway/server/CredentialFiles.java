package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.gateway.authn.ReloadedTokenFile;
import io.leme.gateway.authn.TokenKeys;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.TokenKeyFiles;
import io.leme.gateway.openid.AuthenticationFile;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.List;
import java.util.stream.Stream;

/// Reads the files of authentication, for the gateway and for a check before it starts. A mistake
/// in a file is reported with the file's name.
public final class CredentialFiles {
    private CredentialFiles() {}

    public static ReloadedTokenFile tokenFile(Path file, TokenScope scope) {
        try {
            return new ReloadedTokenFile(file, scope);
        } catch (IllegalArgumentException mistake) {
            throw new StartupException(String.valueOf(mistake.getMessage()), mistake);
        }
    }

    /// Keeps the previous keys while the signing key is not among the verifying ones, because the
    /// files are replaced one after the other.
    static ReloadedFile<TokenKeys> reloadedKeys(TokenKeyFiles files) {
        return ReloadedFile.of(
                previous -> previous.isEmpty() ? keys(files) : changedKeys(files),
                Stream.concat(Stream.of(files.signing()), files.verifying().stream())
                        .toArray(Path[]::new));
    }

    private static TokenKeys changedKeys(TokenKeyFiles files) {
        TokenKeys keys = keys(files);
        if (!keys.verifyOwnTokens()) {
            throw new PkiException(files.signing() + " belongs to no key in " + files.verifying());
        }
        return keys;
    }

    private static TokenKeys keys(TokenKeyFiles files) {
        return new TokenKeys(
                signingKey(files.signing()),
                files.verifying().stream().flatMap(file -> verifyingKeys(file).stream()).toList());
    }

    public static PrivateKey signingKey(Path file) {
        PrivateKey key = PemFiles.privateKey(file);
        if (SigningAlgorithm.find(key).isEmpty()) {
            throw noTokenKey(file);
        }
        return key;
    }

    /// As in kube-apiserver, keys of other kinds are skipped.
    public static List<PublicKey> verifyingKeys(Path file) {
        List<PublicKey> keys =
                PemFiles.publicKeys(file).stream()
                        .filter(key -> SigningAlgorithm.find(key).isPresent())
                        .toList();
        if (keys.isEmpty()) {
            throw noTokenKey(file);
        }
        return keys;
    }

    private static StartupException noTokenKey(Path file) {
        return new StartupException(
                file + ": tokens need an RSA key, or one on the curve P-256, P-384 or P-521");
    }

    /// Checks an AuthenticationConfiguration, and that the settings don't contradict it.
    public static void checkConfiguration(Path file, ApiSettings api, EgressSelector egress) {
        TokenScope scope = AuthenticationWiring.scope(api.tokens());
        var ofFile = AuthenticationFile.check(file, scope, egress);
        var _ = AuthenticationWiring.anonymousResult(api.anonymous(), ofFile);
    }
}

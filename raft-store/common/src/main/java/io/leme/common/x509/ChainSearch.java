package io.leme.common.x509;

import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One search for a chain from a leaf to a root, depth first and roots before intermediates.
final class ChainSearch {
    /// Bounds the work that the other side can cause with intermediates of one name.
    static final int MAX_SIGNATURE_CHECKS = 100;

    private final List<ParsedCertificate> roots;
    private final List<ParsedCertificate> intermediates;
    private final KeyPurpose purpose;
    private final Instant now;

    /// From the leaf upwards.
    private final List<ParsedCertificate> chain = new ArrayList<>();

    private int signatureChecks;

    /// Why the first chain that reached a root was refused.
    private Optional<CertificateException> refusedChain = Optional.empty();

    /// Why the first possible issuer was refused.
    private String hint = "";

    ChainSearch(
            List<ParsedCertificate> roots,
            List<ParsedCertificate> intermediates,
            KeyPurpose purpose,
            Instant now) {
        this.roots = roots;
        this.intermediates = intermediates;
        this.purpose = purpose;
        this.now = now;
    }

    /// Returns the first valid chain, from the leaf to the root.
    List<ParsedCertificate> from(ParsedCertificate leaf) throws CertificateException {
        chain.add(leaf);
        if (roots.contains(leaf) ? isAcceptable() : reachesRoot()) {
            return List.copyOf(chain);
        }
        throw refusedChain.orElseGet(() ->
                new CertificateException("x509: certificate signed by unknown authority" + hint));
    }

    private boolean reachesRoot() throws CertificateException {
        for (ParsedCertificate root : possibleIssuers(roots)) {
            if (append(root, true)) {
                if (isAcceptable()) {
                    return true;
                }
                chain.removeLast();
            }
        }
        for (ParsedCertificate intermediate : possibleIssuers(intermediates)) {
            if (append(intermediate, false)) {
                if (reachesRoot()) {
                    return true;
                }
                chain.removeLast();
            }
        }
        return false;
    }

    /// Returns the likeliest first. Key identifiers only give the order, because they may be wrong.
    private List<ParsedCertificate> possibleIssuers(List<ParsedCertificate> pool) {
        ParsedCertificate child = chain.getLast();
        return pool.stream()
                .filter(each -> each.subject().equals(child.issuer()))
                .distinct()
                .sorted(
                        Comparator.comparing(
                                ParsedCertificate::extensions,
                                Comparator.comparingInt(child.extensions()::keyDistance)))
                .toList();
    }

    /// Appends a certificate if it has issued the last one, and was allowed to.
    private boolean append(ParsedCertificate issuer, boolean isRoot) throws CertificateException {
        if (++signatureChecks > MAX_SIGNATURE_CHECKS) {
            throw new CertificateException(
                    "x509: signature check attempts limit reached while verifying certificate"
                            + " chain");
        }
        if (chain.stream().anyMatch(issuer::hasHolderOf)) {
            return false;
        }
        try {
            issuer.checkSignatureOn(chain.getLast());
            issuer.checkUsable(now);
            checkBasicConstraints(issuer, isRoot);
            return chain.add(issuer);
        } catch (CertificateException refused) {
            if (hint.isEmpty()) {
                hint =
                        " (possibly because of \"%s\" for the authority %s)"
                                .formatted(refused.getMessage(), issuer);
            }
            return false;
        }
    }

    /// Unlike in RFC 5280, an intermediate that has the name of its issuer counts for the length.
    private void checkBasicConstraints(ParsedCertificate issuer, boolean isRoot)
            throws CertificateException {
        if (!issuer.isAuthority() && !isRoot) {
            throw new CertificateException(
                    "x509: certificate is not authorized to sign other certificates");
        }
        if (chain.size() - 1 > issuer.extensions().maxIntermediates()) {
            throw new CertificateException(
                    "x509: too many intermediates for path length constraint");
        }
    }

    private boolean isAcceptable() {
        try {
            checkChain();
            return true;
        } catch (CertificateException refused) {
            refusedChain = refusedChain.or(() -> Optional.of(refused));
            return false;
        }
    }

    /// Checks what only a complete chain can tell.
    private void checkChain() throws CertificateException {
        if (!PolicyCheck.passes(chain)) {
            throw new CertificateException("x509: no valid chains built: invalid policies");
        }
        if (!chain.stream().allMatch(each -> each.extensions().allows(purpose))) {
            throw new CertificateException("x509: certificate specifies an incompatible key usage");
        }
        for (int i = 1; i < chain.size(); i++) {
            Optional<NameConstraints> constraints = chain.get(i).extensions().nameConstraints();
            for (int below = 0; constraints.isPresent() && below < i; below++) {
                constraints.get().check(chain.get(below).extensions().names());
            }
        }
    }
}

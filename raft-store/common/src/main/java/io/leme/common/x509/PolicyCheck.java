package io.leme.common.x509;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks the policies of a chain by RFC 5280 and RFC 9618, for a verifier that accepts any policy.
/// Such a verifier only asks whether a policy is left where one is required, so the last level of
/// the policy graph is all that is kept.
final class PolicyCheck {
    private static final String ANY = "2.5.29.32.0";

    /// The policies that the next certificate can continue.
    private Set<String> expected = Set.of(ANY);

    /// False from the first certificate without policies, after which mappings are not read.
    private boolean allHavePolicies = true;

    // Each is the number of further certificates after which its rule holds.
    private int requireExplicitPolicy = Integer.MAX_VALUE;
    private int inhibitMapping = Integer.MAX_VALUE;
    private int inhibitAnyPolicy = Integer.MAX_VALUE;

    private PolicyCheck() {}

    /// @param chain from the leaf to the root, whose own policies don't count
    static boolean passes(List<ParsedCertificate> chain) {
        var check = new PolicyCheck();
        for (int i = chain.size() - 2; i > 0; i--) {
            if (!check.passIntermediate(chain.get(i))) {
                return false;
            }
        }
        return chain.size() == 1 || check.passLeaf(chain.getFirst().extensions().policies());
    }

    private boolean passIntermediate(ParsedCertificate certificate) {
        CertificatePolicies own = certificate.extensions().policies();
        boolean selfIssued = certificate.subject().equals(certificate.issuer());
        Set<String> valid = valid(own, inhibitAnyPolicy > 0 || selfIssued);
        allHavePolicies &= !own.policies.isEmpty();
        if (inhibitMapping == 0) {
            valid.removeAll(own.mappings.keySet());
        } else if (allHavePolicies && mapsAnyPolicy(own)) {
            return false;
        }
        expected = inhibitMapping == 0 ? valid : mapped(valid, own);

        int step = selfIssued ? 0 : 1;
        requireExplicitPolicy =
                Math.clamp((long) requireExplicitPolicy - step, 0, own.requireExplicitPolicy);
        inhibitMapping = Math.clamp((long) inhibitMapping - step, 0, own.inhibitMapping);
        inhibitAnyPolicy = Math.clamp((long) inhibitAnyPolicy - step, 0, own.inhibitAnyPolicy);
        return true;
    }

    private boolean passLeaf(CertificatePolicies own) {
        boolean required = requireExplicitPolicy <= 1 || own.requireExplicitPolicy == 0;
        return !required || !valid(own, inhibitAnyPolicy > 0).isEmpty();
    }

    private Set<String> valid(CertificatePolicies own, boolean anyCounts) {
        Set<String> valid = new HashSet<>(own.policies);
        boolean hasAny = valid.remove(ANY);
        if (!expected.contains(ANY)) {
            valid.retainAll(expected);
        }
        if (hasAny && anyCounts) {
            valid.addAll(expected);
        }
        return valid;
    }

    private static boolean mapsAnyPolicy(CertificatePolicies own) {
        return own.mappings.containsKey(ANY)
                || own.mappings.values().stream().anyMatch(targets -> targets.contains(ANY));
    }

    private static Set<String> mapped(Set<String> valid, CertificatePolicies own) {
        Set<String> mapped = new HashSet<>();
        valid.forEach(policy -> mapped.addAll(own.mappings.getOrDefault(policy, Set.of(policy))));
        if (valid.contains(ANY)) {
            own.mappings.values().forEach(mapped::addAll);
        }
        return mapped;
    }
}

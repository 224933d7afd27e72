package io.leme.common.x509;

import java.security.cert.CertificateParsingException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An email address by RFC 2821.
///
/// @param local without quotation marks and escapes
/// @param domain in lower case
record Mailbox(String local, String domain) {
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?:\"(?<quoted>(?:[^\\x00\\t\\n\\r\"\\\\]|\\\\[^\\x00\\n\\r])*+)\""
                            + "|(?<atoms>(?:[\\w!#$%&'*+/=?^`{|}~.-]|\\\\.)++))@(?<domain>.*)",
                    Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    static Mailbox parse(String address) throws CertificateParsingException {
        Matcher parts = ADDRESS.matcher(address);
        if (parts.matches() && DomainNames.isValid(parts.group("domain"))) {
            String quoted = parts.group("quoted");
            String local =
                    ESCAPE.matcher(quoted == null ? parts.group("atoms") : quoted).replaceAll("$1");
            if (quoted != null
                    || !(local.startsWith(".") || local.endsWith(".") || local.contains(".."))) {
                return new Mailbox(local, parts.group("domain").toLowerCase(Locale.ROOT));
            }
        }
        throw new CertificateParsingException(
                "x509: cannot parse rfc822Name " + Quoted.text(address));
    }
}

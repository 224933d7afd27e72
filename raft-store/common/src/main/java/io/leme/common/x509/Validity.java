package io.leme.common.x509;

import io.leme.common.x509.der.Der;
import io.leme.common.x509.der.DerStrings;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The period in which a certificate is valid, with both ends.
record Validity(Instant notBefore, Instant notAfter) {
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final Pattern TIME =
            Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)(\\d\\d)(\\d\\d)(\\d\\d)?(Z|[+-]\\d{4})");

    static Validity parse(Der times) throws CertificateParsingException {
        return new Validity(time(times.next()), time(times.next()));
    }

    /// A UTCTime has the years 1950 to 2049, and may lack the seconds.
    private static Instant time(Der element) throws CertificateParsingException {
        String text = DerStrings.ascii(element);
        boolean shortYear = element.tag() == UTC_TIME;
        String century = text.compareTo("5") < 0 ? "20" : "19";
        Matcher time = TIME.matcher(shortYear ? century + text : text);
        if (!time.matches()
                || !(shortYear || (element.tag() == GENERALIZED_TIME && time.group(6) != null))) {
            throw new CertificateParsingException("x509: malformed time");
        }
        try {
            return LocalDateTime.of(
                            number(time, 1),
                            number(time, 2),
                            number(time, 3),
                            number(time, 4),
                            number(time, 5),
                            number(time, 6))
                    .toInstant(ZoneOffset.of(time.group(7)));
        } catch (DateTimeException noDate) {
            throw new CertificateParsingException("x509: malformed time", noDate);
        }
    }

    private static int number(Matcher time, int group) {
        String digits = time.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    void check(Instant now) throws CertificateException {
        boolean early = now.isBefore(notBefore);
        if (early || now.isAfter(notAfter)) {
            throw new CertificateException(
                    "x509: certificate has expired or is not yet valid: current time %s is %s"
                            .formatted(
                                    now.truncatedTo(ChronoUnit.SECONDS),
                                    early ? "before " + notBefore : "after " + notAfter));
        }
    }
}

package io.leme.gateway.cel.library;

import io.leme.machinery.meta.format.IpAddress;
import org.jspecify.annotations.Nullable;

/// The error of Go's `netip.ParseAddr` for an invalid address: the first problem from the left, in
/// Go's words, with the position where parsing stopped.
///
/// @param whole the parsed text
/// @param reason the problem
/// @param rest the text from the problem on; empty if the message has no position
record IpParseError(String whole, String reason, String rest) {
    private static final int OCTETS = 4;
    private static final int MAX_OCTET = 255;
    private static final int BYTES = 16;
    private static final String HEX = "0123456789abcdefABCDEF";
    private static final int GROUP_DIGITS = 4;

    /// @param text an invalid address
    static IpParseError of(String text) {
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '.' -> {
                    return ofVersion4(text, text);
                }
                case ':' -> {
                    return new Reader(text).problem();
                }
                case '%' -> {
                    return new IpParseError(text, "missing IPv6 address", "");
                }
                default -> {
                    // The next character may tell the IP version.
                }
            }
        }
        return new IpParseError(text, "unable to parse IP", "");
    }

    @Override
    public String toString() {
        String place = rest.isEmpty() ? "" : " (at " + quoted(rest) + ")";
        return "ParseAddr(" + quoted(whole) + "): " + reason + place;
    }

    static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /// @param whole the parsed text
    /// @param octets the part in IPv4 notation
    private static IpParseError ofVersion4(String whole, String octets) {
        int value = 0;
        int digits = 0;
        int field = 0;
        for (int i = 0; i < octets.length(); i++) {
            char each = octets.charAt(i);
            String rest = octets.substring(i);
            if (each >= '0' && each <= '9') {
                if (digits == 1 && value == 0) {
                    return new IpParseError(whole, "IPv4 field has octet with leading zero", "");
                }
                value = value * 10 + (each - '0');
                digits++;
                if (value > MAX_OCTET) {
                    return new IpParseError(whole, "IPv4 field has value >255", "");
                }
            } else if (each == '.') {
                if (digits == 0 || i == octets.length() - 1) {
                    return new IpParseError(whole, "IPv4 field must have at least one digit", rest);
                }
                if (field == OCTETS - 1) {
                    return new IpParseError(whole, "IPv4 address too long", "");
                }
                field++;
                value = 0;
                digits = 0;
            } else {
                return new IpParseError(whole, "unexpected character", rest);
            }
        }
        return new IpParseError(whole, "IPv4 address too short", "");
    }

    /// Parses an IPv6 address up to the first problem.
    private static final class Reader {
        private final String whole;
        private String rest;
        private int bytes;
        private boolean shortened;

        Reader(String whole) {
            this.whole = whole;
            int zone = whole.indexOf('%');
            this.rest = zone < 0 ? whole : whole.substring(0, zone);
        }

        IpParseError problem() {
            if (whole.endsWith("%") && whole.indexOf('%') == whole.length() - 1) {
                return error("zone must be a non-empty string", "");
            }
            if (rest.startsWith("::")) {
                shortened = true;
                rest = rest.substring(2);
            }
            while (bytes < BYTES && !rest.isEmpty()) {
                IpParseError wrong = group();
                if (wrong != null) {
                    return wrong;
                }
            }
            if (!rest.isEmpty()) {
                return error("trailing garbage after address", rest);
            }
            return bytes < BYTES
                    ? error("address string too short", "")
                    : error("the :: must expand to at least one field of zeros", "");
        }

        /// Parses a group and the colon after it; returns its problem, if any.
        private @Nullable IpParseError group() {
            int digits = 0;
            while (digits < rest.length() && HEX.indexOf(rest.charAt(digits)) >= 0) {
                if (digits == GROUP_DIGITS) {
                    return error("each group must have 4 or less digits", rest);
                }
                digits++;
            }
            if (digits == 0) {
                return error("each colon-separated field must have at least one digit", rest);
            }
            if (digits < rest.length() && rest.charAt(digits) == '.') {
                return embedded();
            }
            bytes += 2;
            rest = rest.substring(digits);
            if (rest.isEmpty()) {
                return null;
            }
            if (rest.charAt(0) != ':') {
                return error("unexpected character, want colon", rest);
            }
            if (rest.length() == 1) {
                return error("colon must be followed by more characters", rest);
            }
            rest = rest.substring(1);
            if (rest.charAt(0) != ':') {
                return null;
            }
            if (shortened) {
                return error("multiple :: in address", rest);
            }
            shortened = true;
            rest = rest.substring(1);
            return null;
        }

        private IpParseError embedded() {
            if (!shortened && bytes != BYTES - OCTETS) {
                return error(
                        "embedded IPv4 address must replace the final 2 fields of the address",
                        rest);
            }
            return bytes + OCTETS > BYTES
                    ? error(
                            "too many hex fields to fit an embedded IPv4 at the end of the address",
                            rest)
                    : ofVersion4(whole, rest);
        }

        private IpParseError error(String reason, String rest) {
            return new IpParseError(whole, reason, rest);
        }
    }

    /// The error of Go's `netip.ParsePrefix` for an invalid network.
    static String ofNetwork(String text) {
        int slash = text.lastIndexOf('/');
        String why;
        if (slash < 0) {
            why = "no '/'";
        } else {
            String address = text.substring(0, slash);
            String bits = text.substring(slash + 1);
            boolean whole = bits.matches("0|[1-9][0-9]*");
            if (IpAddress.isLiteral(address)) {
                why =
                        whole
                                ? "prefix length out of range"
                                : "bad bits after slash: " + quoted(bits);
            } else {
                why = of(address).toString();
            }
        }
        return "netip.ParsePrefix(" + quoted(text) + "): " + why;
    }
}

package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import java.util.List;

/// Writes warnings into `Warning` headers in the format of RFC 7234 (`299 - "text"`), within
/// Kubernetes' limit of 4 KiB in total: beyond it, texts are truncated and then omitted.
final class WarningFilter implements Filter {
    private static final int MAX_TOTAL = Exchange.MAX_WARNINGS_CHARS;
    private static final int MAX_WHEN_CUT = Exchange.CUT_WARNING_CHARS;

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Reply reply = next.handle(exchange);
        List<String> warnings = exchange.warnings();
        return warnings.isEmpty() ? reply : withWarnings(reply, warnings);
    }

    private static Reply withWarnings(Reply plain, List<String> warnings) {
        Reply reply = plain;
        int total = warnings.stream().mapToInt(String::length).sum();
        int longest = total > MAX_TOTAL ? MAX_WHEN_CUT : MAX_TOTAL;
        int left = MAX_TOTAL;
        for (String warning : warnings) {
            String text = warning.substring(0, Math.min(longest, warning.length()));
            left -= text.length();
            if (left < 0) {
                break;
            }
            reply = reply.with("warning", "299 - " + quoted(text));
        }
        return reply;
    }

    private static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\');
            }
            quoted.append(Character.isISOControl(c) ? ' ' : c);
        }
        return quoted.append('"').toString();
    }
}

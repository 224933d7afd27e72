package io.leme.gateway.kind.validation;

import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.meta.format.NameRules;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Validates the URL of a webhook, and the path at its service.
final class WebhookClientValidation {
    private static final Pattern PATH = Pattern.compile("\\w+://[^/?#]*([^?#\\p{Cntrl}]*)");
    private static final String FORM = "; desired format: https://host[/path]";

    private WebhookClientValidation() {}

    static void url(ValidatedField field) {
        URI url;
        try {
            url = new URI(withEscapedPath(field.text()));
        } catch (URISyntaxException broken) {
            field.required("url must be a valid URL: " + broken.getMessage() + FORM);
            return;
        }
        String scheme = url.getScheme() == null ? "" : url.getScheme();
        String authority = url.getRawAuthority() == null ? "" : url.getRawAuthority();
        int at = authority.lastIndexOf('@');
        if (!scheme.equals("https")) {
            field.invalid(scheme, "'https' is the only allowed URL scheme" + FORM);
        }
        if (authority.length() == at + 1) {
            field.invalid("", "host must be specified" + FORM);
        }
        if (at >= 0) {
            field.invalid(
                    authority.substring(0, at), "user information is not permitted in the URL");
        }
        if (url.getRawFragment() != null && !url.getRawFragment().isEmpty()) {
            field.invalid(url.getFragment(), "fragments are not permitted in the URL");
        }
        if (url.getRawQuery() != null && !url.getRawQuery().isEmpty()) {
            field.invalid(url.getRawQuery(), "query parameters are not permitted in the URL");
        }
    }

    /// Go takes characters in a path that `URI` refuses.
    private static String withEscapedPath(String url) {
        Matcher path = PATH.matcher(url);
        return path.lookingAt()
                ? url.substring(0, path.start(1))
                        + HttpUrl.escaped(path.group(1), "/%")
                        + url.substring(path.end())
                : url;
    }

    static void path(ValidatedField path) {
        String text = path.text();
        if (!text.startsWith("/")) {
            path.invalid("must start with a '/'");
        }
        String inner = text.substring(1);
        String[] segments =
                (inner.endsWith("/") ? inner.substring(0, inner.length() - 1) : inner)
                        .split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            String segment = "segment[" + i + "]";
            if (segments[i].isEmpty()) {
                path.invalid(segment + " may not be empty");
                continue;
            }
            NameRules.dnsSubdomain(segments[i])
                    .forEach(problem -> path.invalid(segment + ": " + problem));
        }
    }
}

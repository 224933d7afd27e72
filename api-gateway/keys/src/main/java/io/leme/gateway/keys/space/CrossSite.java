package io.leme.gateway.keys.space;

import io.leme.gateway.http.Request;

/// A browser sends a form to another site without asking it first, and with its certificate.
public final class CrossSite {
    public static final String REFUSAL =
            "a page of another site must send Content-Type: application/json";

    private CrossSite() {}

    /// Whether a POST may be such a form.
    public static boolean isUnasked(Request request) {
        String site = request.header("sec-fetch-site");
        return (site.equals("cross-site") || site.equals("same-site"))
                && !request.header("content-type").startsWith("application/json");
    }
}

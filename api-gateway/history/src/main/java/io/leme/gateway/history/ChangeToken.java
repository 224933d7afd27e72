package io.leme.gateway.history;

import io.leme.client.history.Position;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The continue token of a list of changes. It has no key, and grants nothing: each page is
/// authorized like the first.
///
/// @param until the newest revision of the list
/// @param start the first position of the next page
record ChangeToken(long until, Position start) {
    private static final Pattern FORM =
            Pattern.compile("changes:([1-9][0-9]{0,17}):([0-9]{1,18}):([0-9]{1,10})");

    /// @throws ApiException BadRequest
    static ChangeToken parse(String text) {
        try {
            Matcher parts =
                    FORM.matcher(
                            new String(
                                    Base64.getUrlDecoder().decode(text),
                                    StandardCharsets.US_ASCII));
            if (!parts.matches()) {
                throw invalid();
            }
            return new ChangeToken(
                    Long.parseLong(parts.group(1)),
                    new Position(Long.parseLong(parts.group(2)), Integer.parseInt(parts.group(3))));
        } catch (IllegalArgumentException _) {
            throw invalid();
        }
    }

    private static ApiException invalid() {
        return ApiErrors.badRequest("invalid continue token: it is not from a list of changes");
    }

    String encode() {
        String text = "changes:" + until + ":" + start.revision() + ":" + start.subRevision();
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}

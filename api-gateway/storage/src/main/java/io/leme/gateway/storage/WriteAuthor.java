package io.leme.gateway.storage;

import io.leme.machinery.meta.User;
import java.util.function.Supplier;

/// The author of the current thread's writes, which the store records with their revisions.
///
/// @param impersonator who has acted as the user; empty if nobody has
/// @param client the program of the user
/// @param auditId empty if the write belongs to no audited request
public record WriteAuthor(
        String user, String impersonator, String client, String verb, String auditId) {
    /// The program of the gateway's own writes.
    public static final String GATEWAY_CLIENT = "leme";

    private static final WriteAuthor GATEWAY = of(User.GATEWAY, GATEWAY_CLIENT, "");
    private static final ScopedValue<WriteAuthor> CURRENT = ScopedValue.newInstance();
    private static final int MAX_CLIENT_CHARS = 64;

    /// The author of a write from within the process.
    public static WriteAuthor of(User user, String client, String verb) {
        return new WriteAuthor(user.name(), "", client, verb, "");
    }

    /// The gateway itself, unless the thread works for another author.
    public static WriteAuthor current() {
        return CURRENT.orElse(GATEWAY);
    }

    /// The product and version with which a `User-Agent` begins.
    public static String clientOf(String userAgent) {
        int space = userAgent.indexOf(' ');
        int end = space < 0 ? userAgent.length() : space;
        return userAgent.substring(0, Math.min(end, MAX_CLIENT_CHARS));
    }

    /// The same author in an audited request.
    public WriteAuthor withAuditId(String id) {
        return new WriteAuthor(user, impersonator, client, verb, id);
    }

    /// Does work whose writes have this author.
    public <T> T around(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }
}

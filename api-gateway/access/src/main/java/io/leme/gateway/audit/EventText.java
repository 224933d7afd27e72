package io.leme.gateway.audit;

import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.GoText;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// Writes an event as a line of kube-apiserver's format `legacy`.
final class EventText {
    private static final String NONE = "<none>";

    private EventText() {}

    static byte[] line(AuditEvent event) {
        AuditedRequest request = event.request();
        Optional<User> user = event.user();
        Optional<User> as = event.impersonation().map(AuditEvent.Impersonation::user);
        var line =
                new StringBuilder(
                                DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                        event.received().atOffset(ZoneOffset.UTC)))
                        .append(" AUDIT:");
        add(line, "id", request.id());
        add(line, "stage", event.stage().text());
        add(line, "ip", request.sourceIps().stream().findFirst().orElse("<unknown>"));
        add(line, "method", request.verb());
        add(line, "user", user.map(User::name).orElse(NONE));
        add(line, "groups", user.flatMap(EventText::groups).orElse(NONE));
        add(line, "as", as.map(User::name).orElse("<self>"));
        add(line, "asgroups", as.flatMap(EventText::groups).orElse("<lookup>"));
        add(line, "user-agent", request.userAgent());
        add(
                line,
                "namespace",
                event.object()
                        .map(AuditedObject::namespace)
                        .filter(name -> !name.isEmpty())
                        .orElse(NONE));
        add(line, "uri", request.uri());
        add(
                line,
                "response",
                event.outcome().map(each -> Integer.toString(each.code())).orElse("<deferred>"));
        return line.append('\n').toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void add(StringBuilder line, String name, String value) {
        line.append(' ').append(name).append('=').append(GoText.quoted(value));
    }

    private static Optional<String> groups(User user) {
        return user.groups().stream().map(GoText::quoted).reduce((some, next) -> some + "," + next);
    }
}

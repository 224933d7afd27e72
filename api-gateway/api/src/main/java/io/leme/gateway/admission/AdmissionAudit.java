package io.leme.gateway.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.GoText;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the annotations of admission into the audit events of a request.
public record AdmissionAudit(AuditAnnotations annotations) {
    private static final Logger LOG = LoggerFactory.getLogger(AdmissionAudit.class);

    /// That of the request on this thread. It may be passed to other threads.
    public static AdmissionAudit current() {
        return new AdmissionAudit(AuditAnnotations.current());
    }

    /// Whether anything is recorded. Ask before building a costly value.
    public boolean isEnabled() {
        return annotations.isEnabled();
    }

    /// Adds an annotation. As in kube-apiserver, one whose key is not a qualified name is dropped.
    public void add(String prefix, String name, String value) {
        if (!isEnabled()) {
            return;
        }
        String key = prefix + "/" + name;
        if (NameRules.qualifiedName(key).isEmpty()) {
            annotations.add(key, value);
        } else {
            LOG.warn(
                    "Dropped an audit annotation, because its key is not a qualified name: {}",
                    GoText.quoted(key));
        }
    }

    /// Adds the `auditAnnotations` of the answer of a webhook.
    public void addAll(String prefix, JsonNode values) {
        values.forEachEntry((name, value) -> add(prefix, name, value.asText("")));
    }

    /// Adds an annotation whose value is JSON, with the escapes of Go.
    public void add(String prefix, String name, JsonNode value) {
        add(
                prefix,
                name,
                new String(JsonText.compact(value), StandardCharsets.UTF_8)
                        .replace("&", "\\u0026")
                        .replace("<", "\\u003c")
                        .replace(">", "\\u003e"));
    }
}

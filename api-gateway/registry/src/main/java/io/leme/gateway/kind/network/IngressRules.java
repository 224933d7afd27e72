package io.leme.gateway.kind.network;

import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.IntOrPercentValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;

/// Ingresses: their hosts, paths and backends.
public final class IngressRules implements KindRules {
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";
    private static final List<String> NOT_INSIDE = List.of("//", "/./", "/../", "%2f", "%2F");
    private static final List<String> NOT_LAST = List.of("/..", "/.");

    @Override
    public void validate(ValidatedField ingress) {
        ValidatedField spec = ingress.at("spec");
        ValidatedField fallback = spec.at("defaultBackend");
        ValidatedField rules = spec.at("rules");
        if (!rules.isNonEmpty() && !fallback.isPresent()) {
            spec.invalid(
                    rules.isPresent() ? rules.value() : new FieldError.Verbatim("null"),
                    "either `defaultBackend` or `rules` must be specified");
        }
        if (fallback.isPresent()) {
            backend(fallback);
        }
        for (ValidatedField rule : rules.elements()) {
            if (rule.at("host").isNonEmpty()) {
                host(rule.at("host"), true);
            }
            rule.at("http").at("paths").elements().forEach(IngressRules::path);
        }
        for (ValidatedField secured : spec.at("tls").elements()) {
            secured.at("hosts").elements().forEach(each -> host(each, false));
            secured.at("secretName").validateIfNonEmpty(NameRules::dnsSubdomain);
        }
    }

    @Override
    public void validateCreate(ValidatedField ingress) {
        String annotated =
                ObjectMeta.of(ingress.tree()).annotations().getOrDefault(CLASS_ANNOTATION, "");
        ValidatedField named = ingress.at("spec").at("ingressClassName");
        if (!annotated.isEmpty() && named.isPresent() && !named.text().equals(annotated)) {
            String why = "must match `ingressClassName` when both are specified";
            ingress.errors()
                    .add(FieldError.invalid("annotations." + CLASS_ANNOTATION, annotated, why));
        }
    }

    private static void host(ValidatedField host, boolean ofRule) {
        if (ofRule && IpAddress.isLiteral(host.text())) {
            host.invalid("must be a DNS name, not an IP address");
        }
        if (host.text().contains("*")) {
            host.validate(NameRules::wildcardSubdomain);
        } else {
            host.validate(NameRules::dnsSubdomain);
        }
    }

    private static void path(ValidatedField entry) {
        ValidatedField path = entry.at("path");
        String text = path.text();
        String type = entry.at("pathType").text();
        if (type.isEmpty()) {
            return;
        }
        boolean known = List.of("Exact", "Prefix").contains(type);
        boolean free = type.equals("ImplementationSpecific") && text.isEmpty();
        if ((known || type.equals("ImplementationSpecific")) && !free && !text.startsWith("/")) {
            path.invalid(text, "must be an absolute path");
        }
        if (known) {
            NOT_INSIDE.stream()
                    .filter(text::contains)
                    .forEach(each -> path.invalid("must not contain '" + each + "'"));
            NOT_LAST.stream()
                    .filter(text::endsWith)
                    .forEach(each -> path.invalid("cannot end with '" + each + "'"));
        }
        backend(entry.at("backend"));
    }

    /// The name of the service is validated by the table of rules.
    private static void backend(ValidatedField backend) {
        ValidatedField service = backend.at("service");
        ValidatedField resource = backend.at("resource");
        if (resource.isPresent() && service.isPresent()) {
            backend.invalid("", "cannot set both resource and service backends");
        } else if (resource.isPresent()) {
            resource.at("kind").requireNonEmpty();
            resource.at("name").requireNonEmpty();
        } else if (service.isPresent()) {
            port(backend, service.at("port"));
        } else {
            backend.invalid("", "resource or service backend is required");
        }
    }

    private static void port(ValidatedField backend, ValidatedField port) {
        boolean named = port.at("name").isNonEmpty();
        boolean numbered = port.at("number").number() != 0;
        if (named && numbered) {
            backend.invalid("", "cannot set both port name & port number");
        } else if (named) {
            port.at("name").validate(NameRules::portName);
        } else if (numbered) {
            IntOrPercentValidation.port(port.at("number"));
        } else {
            backend.required("port name or number is required");
        }
    }
}

package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.LabelSelectorValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Validates the `spec` of pods and pod templates.
public final class PodSpecValidation {
    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final int MAX_NAME_SERVERS = 3;
    private static final int MAX_SEARCH_PATHS = 32;

    private PodSpecValidation() {}

    /// Validates a pod template: its labels and its `spec`.
    ///
    /// @param claimed names of volumes from `volumeClaimTemplates`, which every pod gets too
    public static void template(ValidatedField template, Set<String> claimed) {
        ValidatedField labels = template.at("metadata").at("labels");
        LabelSelectorValidation.labels(
                new ValidatedField(template.path() + ".labels", labels.value(), labels.errors()));
        for (ValidatedField annotation : template.at("metadata").at("annotations").entries()) {
            NameRules.qualifiedName(annotation.name().toLowerCase(Locale.ROOT))
                    .forEach(problem ->
                            template.at("annotations").invalid(annotation.name(), problem));
        }
        PodAnnotationValidation.check(
                template.at("annotations").with(template.at("metadata").at("annotations").value()),
                template.at("spec"));
        check(template.at("spec"), claimed);
        ValidatedField ephemeral = template.at("spec").at("ephemeralContainers");
        if (ephemeral.isNonEmpty()) {
            ephemeral.forbidden("ephemeral containers not allowed in pod template");
        }
    }

    /// @param claimed names of volumes from `volumeClaimTemplates`, which every pod gets too
    public static void check(ValidatedField spec, Set<String> claimed) {
        Map<String, String> volumes = new HashMap<>(VolumeValidation.check(spec.at("volumes")));
        claimed.forEach(name -> volumes.put(name, "persistentVolumeClaim"));
        long grace = spec.at("terminationGracePeriodSeconds").value().asLong(DEFAULT_GRACE_SECONDS);
        new ContainerValidation(volumes, grace).check(spec);
        if (spec.at("hostNetwork").isTrue()) {
            hostPorts(spec.at("containers"));
        }
        SecurityContextValidation.pod(spec);
        SchedulingValidation.check(spec);
        names(spec);
        hostNamespaces(spec);
        PodResourceValidation.check(spec);
        spec.at("os")
                .with(spec.at("os").at("name").value())
                .oneOfIfPresent(List.of("linux", "windows"));
        nameServers(spec);
        for (ValidatedField gate : spec.at("readinessGates").elements()) {
            gate.at("conditionType").validate(NameRules::qualifiedName);
        }
        for (ValidatedField alias : spec.at("hostAliases").elements()) {
            IpAddressValidation.address(alias.at("ip"));
            alias.at("hostnames")
                    .elements()
                    .forEach(each -> each.validate(NameRules::dnsSubdomain));
        }
    }

    /// The paths of the errors are those of Kubernetes' internal types.
    private static void hostNamespaces(ValidatedField spec) {
        if (spec.at("hostPID").isTrue() && spec.at("shareProcessNamespace").isTrue()) {
            spec.at("shareProcessNamespace")
                    .invalid(true, "ShareProcessNamespace and HostPID cannot both be enabled");
        }
        if (spec.at("hostUsers").value().asBoolean(true)) {
            return;
        }
        for (String name : List.of("hostNetwork", "HostPID", "HostIPC")) {
            if (spec.at("h" + name.substring(1)).isTrue()) {
                spec.at(name).forbidden("when `hostUsers` is false");
            }
        }
    }

    private static void names(ValidatedField spec) {
        spec.at("serviceAccountName").validateIfNonEmpty(NameRules::dnsSubdomain);
        spec.at("nodeName").validateIfNonEmpty(NameRules::dnsSubdomain);
        spec.at("hostname").validateIfNonEmpty(NameRules::dnsLabel);
        spec.at("subdomain").validateIfNonEmpty(NameRules::dnsLabel);
        spec.at("priorityClassName").validateIfNonEmpty(NameRules::dnsSubdomain);
        spec.at("runtimeClassName").validateIfNonEmpty(NameRules::dnsSubdomain);
    }

    /// With `hostNetwork`, the host port has to equal the container port. A template may omit the
    /// host port, which is set by default in its pods.
    private static void hostPorts(ValidatedField containers) {
        for (ValidatedField container : containers.elements()) {
            for (ValidatedField port : container.at("ports").elements()) {
                ValidatedField host = port.at("hostPort");
                boolean same = host.number() == port.at("containerPort").number();
                if (host.number() != 0 && !same) {
                    host.invalid(
                            host.number(), "must match `containerPort` when `hostNetwork` is true");
                }
            }
        }
    }

    private static void nameServers(ValidatedField spec) {
        ValidatedField configuration = spec.at("dnsConfig");
        ValidatedField servers = configuration.at("nameservers");
        if (spec.at("dnsPolicy").text().equals("None")) {
            if (!configuration.isPresent()) {
                configuration.required("must provide `dnsConfig` when `dnsPolicy` is None");
                return;
            }
            if (!servers.isNonEmpty()) {
                servers.required(
                        "must provide at least one DNS nameserver when `dnsPolicy` is None");
                return;
            }
        }
        if (servers.value().size() > MAX_NAME_SERVERS) {
            servers.invalid("must not have more than " + MAX_NAME_SERVERS + " nameservers");
        }
        for (ValidatedField server : servers.elements()) {
            IpAddressValidation.address(server);
        }
        ValidatedField searches = configuration.at("searches");
        if (searches.value().size() > MAX_SEARCH_PATHS) {
            searches.invalid("must not have more than " + MAX_SEARCH_PATHS + " search paths");
        }
        for (ValidatedField search : searches.elements()) {
            String domain = search.text().replaceFirst("\\.$", "");
            if (!search.text().equals(".")) {
                NameRules.searchDomain(domain).forEach(each -> search.invalid(domain, each));
            }
        }
        for (ValidatedField option : configuration.at("options").elements()) {
            if (!option.at("name").isNonEmpty()) {
                option.required("must not be empty");
            }
        }
    }

    /// Validation of new pods that does not apply to templates.
    public static void checkNew(ValidatedField spec) {
        ValidatedField ephemeral = spec.at("ephemeralContainers");
        if (ephemeral.isNonEmpty()) {
            ephemeral.forbidden("cannot be set on create");
        }
    }

    /// Validation of new and changed pods that does not apply to templates.
    public static void checkPod(ValidatedField spec) {
        for (ValidatedField container : ContainerValidation.all(spec)) {
            String image = container.at("image").text();
            if (!image.equals(image.strip())) {
                container.at("image").invalid("must not have leading or trailing whitespace");
            }
        }
        if (spec.at("serviceAccountName").isNonEmpty()) {
            return;
        }
        for (ValidatedField volume : spec.at("volumes").elements()) {
            for (ValidatedField source : volume.at("projected").at("sources").elements()) {
                ValidatedField token = source.at("serviceAccountToken");
                if (token.isPresent()) {
                    token.forbidden("must not be specified when serviceAccountName is not set");
                }
            }
        }
    }
}

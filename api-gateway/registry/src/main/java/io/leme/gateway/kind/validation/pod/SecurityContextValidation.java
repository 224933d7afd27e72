package io.leme.gateway.kind.validation.pod;

import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.status.FieldError;
import java.util.List;
import java.util.regex.Pattern;

/// Validates the security contexts of pods and containers.
final class SecurityContextValidation {
    private static final List<String> SECCOMP =
            List.of("Localhost", "RuntimeDefault", "Unconfined");

    private static final int MAX_PROFILE_BYTES = 4095;
    private static final int MAX_SYSCTL_CHARS = 253;
    private static final Pattern SYSCTL =
            Pattern.compile(
                    "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$");
    private static final Pattern IPC_SYSCTL =
            Pattern.compile(
                    "fs\\.mqueue\\..*|kernel\\.(sem|shm(all|max|mni|_rmid_forced)"
                            + "?|msg(max|mnb|mni)?)");

    private SecurityContextValidation() {}

    static void pod(ValidatedField spec) {
        ValidatedField context = spec.at("securityContext");
        identity(context, "fsGroup");
        identity(context, "runAsUser");
        identity(context, "runAsGroup");
        context.at("supplementalGroups").elements().forEach(SecurityContextValidation::identity);
        context.at("fsGroupChangePolicy").oneOfIfPresent(List.of("Always", "OnRootMismatch"));
        seccomp(context.at("seccompProfile"));
        appArmor(context.at("appArmorProfile"));
        context.at("sysctls").elements().forEach(each -> sysctl(each.at("name"), spec));
        List<ValidatedField> containers = ContainerValidation.all(spec);
        containers.forEach(each -> userNamespace(each, spec.at("hostUsers")));
        hostProcesses(spec, containers);
    }

    /// A pod that shares a namespace with its node would set the parameter for the node.
    private static void sysctl(ValidatedField name, ValidatedField spec) {
        String text = name.text();
        if (!text.isEmpty()
                && (text.length() > MAX_SYSCTL_CHARS || !SYSCTL.matcher(text).matches())) {
            name.invalid(
                    "must have at most %s characters and match regex %s"
                            .formatted(MAX_SYSCTL_CHARS, SYSCTL));
        }
        String dotted = text.replace('/', '.');
        if (spec.at("hostNetwork").isTrue() && dotted.startsWith("net.")) {
            name.invalid("may not be specified when 'hostNetwork' is true");
        }
        if (spec.at("hostIPC").isTrue() && IPC_SYSCTL.matcher(dotted).matches()) {
            name.invalid("may not be specified when 'hostIPC' is true");
        }
    }

    private static void userNamespace(ValidatedField container, ValidatedField hostUsers) {
        boolean shared = hostUsers.value().asBoolean(true);
        ValidatedField mount = container.at("securityContext").at("procMount");
        if (shared && mount.text().equals("Unmasked")) {
            mount.invalid("`hostUsers` must be false to use `Unmasked`");
        }
        if (!shared && container.at("volumeDevices").isNonEmpty()) {
            container.at("volumeDevices").forbidden("when `hostUsers` is false");
        }
    }

    /// On Windows, all containers of a pod are processes of the host, or none is.
    private static void hostProcesses(ValidatedField spec, List<ValidatedField> containers) {
        ValidatedField ofPod = hostProcess(spec);
        int count = 0;
        for (ValidatedField container : containers) {
            ValidatedField own = hostProcess(container);
            if (own.isPresent() && ofPod.isPresent() && own.isTrue() != ofPod.isTrue()) {
                own.invalid(
                        "pod hostProcess value must be identical if both are specified, was "
                                + ofPod.isTrue());
            }
            count += own.value().asBoolean(ofPod.isTrue()) ? 1 : 0;
        }
        if (count > 0 && count < containers.size()) {
            spec.invalid(
                    "",
                    "If pod contains any hostProcess containers then all containers must be"
                            + " HostProcess containers");
        }
        if (count > 0 && !spec.at("hostNetwork").isTrue()) {
            spec.at("hostNetwork")
                    .invalid(
                            false,
                            "hostNetwork must be true if pod contains any hostProcess containers");
        }
    }

    private static ValidatedField hostProcess(ValidatedField owner) {
        return owner.at("securityContext").at("windowsOptions").at("hostProcess");
    }

    /// The table of rules has the types, and that `Localhost` needs a profile.
    static void appArmor(ValidatedField profile) {
        ValidatedField local = profile.at("localhostProfile");
        if (!local.isPresent()) {
            return;
        }
        if (!profile.at("type").text().equals("Localhost")) {
            local.invalid("can only be set when AppArmor type is Localhost");
        } else if (!local.text().equals(local.text().strip())) {
            local.invalid("must not be padded with whitespace");
        } else if (local.text().length() > MAX_PROFILE_BYTES) {
            local.errors().add(FieldError.tooLong(local.path(), MAX_PROFILE_BYTES));
        }
    }

    static void container(ValidatedField context) {
        appArmor(context.at("appArmorProfile"));
        identity(context, "runAsUser");
        identity(context, "runAsGroup");
        seccomp(context.at("seccompProfile"));
        ValidatedField escalation = context.at("allowPrivilegeEscalation");
        if (!escalation.isPresent() || escalation.isTrue()) {
            return;
        }
        if (context.at("privileged").isTrue()) {
            context.invalid(
                    "cannot set `allowPrivilegeEscalation` to false and `privileged` to true");
        }
        for (ValidatedField capability : context.at("capabilities").at("add").elements()) {
            if (capability.text().equals("CAP_SYS_ADMIN")) {
                context.invalid(
                        "cannot set `allowPrivilegeEscalation` to false and "
                                + "`capabilities.Add` CAP_SYS_ADMIN");
            }
        }
    }

    private static void identity(ValidatedField context, String field) {
        if (context.at(field).isPresent()) {
            identity(context.at(field));
        }
    }

    static void identity(ValidatedField number) {
        if (number.number() < 0 || number.number() > Integer.MAX_VALUE) {
            number.invalid("must be between 0 and 2147483647, inclusive");
        }
    }

    private static void seccomp(ValidatedField profile) {
        if (!profile.isPresent()) {
            return;
        }
        ValidatedField type = profile.at("type");
        ValidatedField local = profile.at("localhostProfile");
        if (!type.isNonEmpty()) {
            type.required("type is required when seccompProfile is set");
        } else if (!SECCOMP.contains(type.text())) {
            type.notSupported(SECCOMP);
        } else if (type.text().equals("Localhost")) {
            if (!local.isPresent()) {
                local.required("must be set when seccomp type is Localhost");
            } else {
                VolumeValidation.descending(local, local.path());
            }
        } else if (local.isPresent()) {
            local.invalid("can only be set when seccomp type is Localhost");
        }
    }
}

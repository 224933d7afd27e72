package io.leme.gateway.kind.validation;

import java.util.List;
import java.util.regex.Pattern;

/// Validates the sysctls and the Windows host processes of a pod.
final class SecurityContextValidation {

    private static final int MAX_SYSCTL_CHARS = 253;
    private static final Pattern SYSCTL =
            Pattern.compile(
                    "^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$");
    private static final Pattern IPC_SYSCTL =
            Pattern.compile(
                    "fs\\.mqueue\\..*|kernel\\.(sem|shm(all|max|mni|_rmid_forced)"
                            + "?|msg(max|mnb|mni)?)");

    private SecurityContextValidation() {}

    /// A pod that shares a namespace with its node would set the parameter for the node.
    static void sysctl(ValidatedField name) {
        ValidatedField spec = name.enclosingWith("securityContext");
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

    /// On Windows, all containers of a pod are processes of the host, or none is.
    static void hostProcesses(ValidatedField spec) {
        List<ValidatedField> containers = ContainerValidation.all(spec);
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
}

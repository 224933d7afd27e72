package io.leme.gateway.admission;

import io.leme.machinery.meta.WriteGuard;
import java.util.ArrayList;
import java.util.List;

/// Calls the admission plugins in their order.
///
/// @param plugins all `mutate` methods run first, all `validate` and `reserve` methods later, and
///   `writeAbandoned` if the write fails
public record AdmissionChain(List<AdmissionPlugin> plugins) {
    public AdmissionChain {
        plugins = List.copyOf(plugins);
    }

    /// Lets the plugins change the object. The caller has to check its metadata again, because
    /// webhooks and policies can change all of it.
    ///
    /// @return whether one of those may have changed the object
    public boolean mutate(AdmissionRequest request) {
        var rounds = new MutationRounds();
        plugins.forEach(plugin -> plugin.mutate(request, rounds));
        if (rounds.beginSecond()) {
            plugins.forEach(plugin -> plugin.mutate(request, rounds));
        }
        return rounds.isSecond();
    }

    public void validate(AdmissionRequest request) {
        plugins.forEach(plugin -> plugin.validate(request));
    }

    /// @return the guards of the write
    public List<WriteGuard> reserve(AdmissionRequest request) {
        List<WriteGuard> guards = new ArrayList<>();
        plugins.forEach(plugin -> guards.addAll(plugin.reserve(request)));
        return guards;
    }

    /// Mutates and validates a request with the operation `CONNECT`.
    public void connect(AdmissionRequest request) {
        var handling =
                new AdmissionChain(
                        plugins.stream().filter(AdmissionPlugin::handlesConnect).toList());
        handling.mutate(request);
        handling.validate(request);
    }

    public void writeAbandoned(AdmissionRequest request) {
        plugins.forEach(plugin -> plugin.writeAbandoned(request));
    }
}

package io.leme.gateway.admission;

import io.leme.machinery.meta.User;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;

/// Skips a plugin for the gateway's own requests, so that it can't reject writes that the gateway
/// needs.
///
/// @param plugin sees all other requests
public record ClientRequests(AdmissionPlugin plugin) implements AdmissionPlugin {
    @Override
    public boolean handlesConnect() {
        return plugin.handlesConnect();
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        if (isOfClient(request)) {
            plugin.mutate(request, rounds);
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        if (isOfClient(request)) {
            plugin.validate(request);
        }
    }

    @Override
    public List<WriteGuard> reserve(AdmissionRequest request) {
        return isOfClient(request) ? plugin.reserve(request) : List.of();
    }

    @Override
    public void writeAbandoned(AdmissionRequest request) {
        if (isOfClient(request)) {
            plugin.writeAbandoned(request);
        }
    }

    private static boolean isOfClient(AdmissionRequest request) {
        return !request.requester().equals(User.GATEWAY);
    }
}

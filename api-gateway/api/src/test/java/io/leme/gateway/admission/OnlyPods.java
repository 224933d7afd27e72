package io.leme.gateway.admission;

import io.leme.machinery.meta.User;

/// Everybody may get pods, and nothing else.
public final class OnlyPods implements PermissionCheck {
    @Override
    public PermissionCheck.Answer onResource(User user, PermissionCheck.ResourceAccess access) {
        return new PermissionCheck.Answer(access.resource().equals("pods"), user.name());
    }

    @Override
    public PermissionCheck.Answer onPath(User user, String verb, String path) {
        return new PermissionCheck.Answer(false, "");
    }
}

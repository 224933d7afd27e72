package io.leme.controllers.volume;

import io.leme.machinery.apiclient.KubeObject;

/// Erases the files of released NFS and host path volumes, which have no driver to do so.
@FunctionalInterface
public interface VolumeEraser {
    /// For real nodes, whose files the controllers can't reach.
    VolumeEraser NONE = _ -> false;

    /// Returns whether the volume is empty now.
    boolean erase(KubeObject volume);
}

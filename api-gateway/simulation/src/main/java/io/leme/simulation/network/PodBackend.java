package io.leme.simulation.network;

import io.leme.machinery.meta.NamespacedName;

/// A port of a simulated pod.
record PodBackend(NamespacedName pod, String uid, int port) {}

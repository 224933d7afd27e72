package io.leme.simulation.network.proxy;

import io.leme.machinery.meta.NamespacedName;

/// A port of a simulated pod.
record Backend(NamespacedName pod, String uid, int port) {}

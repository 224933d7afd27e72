package io.leme.launcher.process.badday;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.meta.release.KubernetesRelease;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.locks.LockSupport;

/// A control plane to which stories are told, and its time.
///
/// None detaches a mounted volume after six minutes, because these would end in a round that
/// depends on the speed of the machine.
interface StoryCluster extends InstantSource {
    /// Who takes the steps and plays the nodes.
    String USER = "leme-admin";

    /// Of the releases that Leme emulates, the nearest to that of the recording, which is 1.34.
    KubernetesRelease RELEASE = KubernetesRelease.V1_35;

    ApiTransport api();

    default ApiClient client() {
        return new ApiClient(api());
    }

    @Override
    default Instant instant() {
        return Instant.now();
    }

    /// Lets a little time pass.
    default void tick() throws InterruptedException {
        LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }

    /// Called when the stories are set up, and after webhooks have recovered.
    default void endBackoffs() throws IOException {}
}

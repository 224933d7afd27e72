package io.leme.controllers.volume;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.view.StorageView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides which volumes can satisfy a claim.
final class VolumeMatch {
    /// Volumes with fewer access modes are given away first, then the smaller ones.
    private static final Comparator<KubeObject> BEST_FIRST =
            Comparator.<KubeObject>comparingInt(volume -> volume.asVolume().accessModes().size())
                    .thenComparing(volume -> volume.asVolume().bytes())
                    .thenComparing(KubeObject::name);

    private VolumeMatch() {}

    /// False if `storageClassName` is absent, which allows a default class. An empty name asks for
    /// a volume without a class.
    static boolean namesClass(KubeObject claim) {
        return claim.annotation(StorageView.BETA_CLASS).isPresent()
                || claim.spec().hasNonNull("storageClassName");
    }

    /// The best of the volumes whose `claimRef` names the claim. Their class and labels do not
    /// matter.
    static Optional<KubeObject> bestReserved(KubeObject claim, List<KubeObject> volumes) {
        return volumes.stream()
                .filter(volume -> volume.asVolume().refersTo(claim.key(), claim.uid()))
                .filter(volume -> mismatch(volume, claim, volume.asVolume().className()).isEmpty())
                .min(BEST_FIRST);
    }

    /// @param volumes available, and without a reference to a claim
    static Optional<KubeObject> bestFree(KubeObject claim, List<KubeObject> volumes) {
        LabelSelector selector = LabelSelector.ofObject(claim.spec().path("selector"));
        return volumes.stream()
                .filter(volume -> volume.matches(selector) && mismatch(volume, claim).isEmpty())
                .min(BEST_FIRST);
    }

    /// Why the volume can't satisfy the claim, in the words of Kubernetes; empty if it can.
    static Optional<String> mismatch(KubeObject volume, KubeObject claim) {
        return mismatch(volume, claim, claim.asClaim().className());
    }

    private static Optional<String> mismatch(
            KubeObject volume, KubeObject claim, String requiredClass) {
        if (volume.isTerminating()) {
            return Optional.of("the volume is marked for deletion \"" + volume.name() + "\"");
        }
        if (volume.asVolume().bytes().compareTo(claim.asClaim().bytes()) < 0) {
            return Optional.of("requested PV is too small");
        }
        if (!volume.asVolume().className().equals(requiredClass)) {
            return Optional.of("storageClassName does not match");
        }
        if (!volume.asVolume()
                .attributesClassName()
                .equals(claim.asClaim().attributesClassName())) {
            return Optional.of("volumeAttributesClassName does not match");
        }
        if (!sameVolumeMode(volume, claim)) {
            return Optional.of("incompatible volumeMode");
        }
        return volume.asVolume().accessModes().containsAll(claim.asClaim().accessModes())
                ? Optional.empty()
                : Optional.of("incompatible accessMode");
    }

    static boolean sameVolumeMode(KubeObject volume, KubeObject claim) {
        return volume.asVolume().volumeMode().equals(claim.asClaim().volumeMode());
    }
}

package io.leme.store.follow;

import io.grpc.StatusRuntimeException;
import io.leme.store.error.StoreError;
import io.leme.store.follow.FollowerMembers.Question;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/// Looks for a cluster that would take writes beside this one after a forced promotion: from each
/// member, on its open connections, and at all known URLs of the source.
record LostSourceCheck(Replica replica, SourceMonitor monitor, LeaderLoop loop) {
    /// @param forbids false for a warning
    private record Finding(boolean forbids, String text) {}

    /// Returns the warnings.
    ///
    /// @throws FollowException if another cluster seems to take writes, unless that is allowed
    List<String> run(boolean allowTwoWriters) {
        var others =
                replica.parts.members().get().stream()
                        .filter(member -> member != replica.parts.leadership().self())
                        .map(this::ask)
                        .toList();
        List<Finding> findings = look();
        others.stream().map(Waits::result).filter(it -> !it.text.isEmpty()).forEach(findings::add);
        for (Finding finding : findings) {
            if (finding.forbids && !allowTwoWriters) {
                throw new FollowException(finding.text);
            }
        }
        return findings.stream().map(Finding::text).distinct().toList();
    }

    private CompletableFuture<Finding> ask(long member) {
        String silent = "member %x has not said whether it reaches the source".formatted(member);
        return loop.members
                .ask(member, Question.OBJECTION)
                .thenApply(text -> new Finding(true, text))
                .exceptionally(_ -> new Finding(false, silent));
    }

    /// The answer to [Question#OBJECTION].
    String objection() {
        return look().stream().filter(Finding::forbids).map(Finding::text).findFirst().orElse("");
    }

    private List<Finding> look() {
        // A source may refuse new connections, and serve those that it has.
        var open =
                Stream.of(
                                Optional.ofNullable(monitor.member()),
                                Optional.ofNullable(loop.connection()))
                        .flatMap(Optional::stream)
                        .map(source ->
                                CompletableFuture.supplyAsync(
                                        () -> lookAt(source), replica::startVirtual))
                        .toList();
        var findings =
                new ArrayList<>(replica.askEach(new SourceIdentity(replica).urls(), this::lookAt));
        open.forEach(answer -> Waits.result(answer).ifPresent(findings::add));
        if (monitor.isFencedByOther()) {
            findings.addFirst(
                    new Finding(
                            true,
                            SourceMonitor.FENCED_BY_OTHER
                                    + " and has probably taken over; if that one is lost too,"
                                    + " add --allow-two-writers"));
        }
        return findings;
    }

    private Optional<Finding> lookAt(SourceMember source) {
        URI url = source.endpoint();
        String otherwise =
                replica.state().hasDiverged()
                        ? "add --allow-two-writers"
                        : "promote without --force";
        var runs =
                new Finding(true, "the source still runs at " + url + "; stop it, or " + otherwise);
        boolean answered = false;
        try {
            source.status();
            answered = true;
            if (source.followStatus().getFence() == replica.state().fence().id()) {
                return Optional.empty();
            }
            return Optional.of(
                    !new SourceIdentity(replica).isOtherHistory(source)
                            ? runs
                            : new Finding(
                                    false,
                                    "a cluster that does not continue the copy takes writes at "
                                            + url
                                            + "; stop it"));
        } catch (StatusRuntimeException failure) {
            boolean refused =
                    failure.getCause() instanceof SSLException
                            || (!SourceMember.isTransient(failure)
                                    && !SourceMember.is(failure, StoreError.NOT_FOR_LEARNERS));
            if (refused || (answered && hasLeader(source))) {
                return Optional.of(runs);
            }
            return answered
                    ? Optional.of(new Finding(false, url + " has no leader, but other members may"))
                    : Optional.empty();
        }
    }

    private static boolean hasLeader(SourceMember source) {
        try {
            return source.status().getLeader() != 0;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }
}

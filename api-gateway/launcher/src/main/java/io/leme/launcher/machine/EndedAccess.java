package io.leme.launcher.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.file.DurableFiles;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.machinery.pki.ClusterKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Ends in a restored data directory the access that its cluster has ended later: revoked
/// certificates, replaced CAs, and the tokens, CAs and keys that have left their files. Entries
/// that those files got later are not taken over, because the restore may be meant to undo them.
public final class EndedAccess {
    public static final String REVOCATIONS_KEY = Revocations.KEY;
    public static final String SETTINGS_KEY = SharedSettings.KEY;

    private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN .*?-----END [^-]*-----");

    /// What an entry is in the file of each flag.
    private static final Map<String, Pattern> ENTRIES =
            Map.of(
                    SharedSettings.TOKENS,
                    Pattern.compile(".+"),
                    "--client-ca-file",
                    PEM,
                    "--service-account-key-file",
                    PEM);

    private final UpDataDirectory data;
    private final boolean hasSettings;
    private ClusterKeys own;

    /// @param restored has been installed in the directory
    /// @param hasSettings whether the restored state has those of `leme settings`
    public EndedAccess(UpDataDirectory data, BackupManifest restored, boolean hasSettings) {
        this.data = data;
        this.own = restored.keys();
        this.hasSettings = hasSettings;
    }

    /// Whether a later manifest is of this cluster, and not of another one with the same archive.
    public boolean isContinuedBy(BackupManifest later) {
        return later.keys().generation() > own.generation()
                || Objects.equals(later.keys().files().get("ca.key"), own.files().get("ca.key"));
    }

    /// @param stored a later value of [#REVOCATIONS_KEY]
    public void keepRevocations(byte[] stored) throws IOException {
        var later =
                RecordJson.read(new String(stored, UTF_8), RevocationList.class, REVOCATIONS_KEY);
        Revocations.save(Revocations.savedIn(data).including(later), data);
    }

    /// @return the flags whose files have lost entries
    public List<String> keepKeysAndRemovals(BackupManifest later) throws IOException {
        var files = new MachineFiles(data);
        if (later.keys().generation() >= own.generation() && !later.keys().equals(own)) {
            // From that file, the gateway knows which CAs to take out of the restored ConfigMaps.
            Path history = data.keys().resolve("ca-history.pem");
            var replaced =
                    new StringBuilder(Files.exists(history) ? Files.readString(history) : "");
            own.files()
                    .forEach((name, text) -> replaced.append(name.endsWith("ca.crt") ? text : ""));
            DurableFiles.writeSecret(history, replaced.toString());
            files.install(later.keys());
            own = later.keys();
        }
        MachineFiles.Saved saved = files.saved().orElseThrow();
        SavedFlags flags = saved.flags();
        List<String> reduced = new ArrayList<>();
        for (Map.Entry<String, String> each :
                saved.flags().only(ENTRIES::containsKey).files().entrySet()) {
            String flag = each.getKey();
            Path file = data.root().resolve(each.getValue());
            List<String> kept = new ArrayList<>(entries(flag, Files.readAllBytes(file)));
            if (kept.retainAll(entries(flag, later.files().getOrDefault(flag, new byte[0])))) {
                reduced.add(flag);
                DurableFiles.writeSecret(file, String.join("\n", kept) + "\n");
                flags = flags.only(other -> !other.equals(flag) || !kept.isEmpty());
            }
        }
        files.save(
                new MachineFiles.Saved(
                        saved.name(),
                        saved.peerUrl(),
                        saved.behindNat(),
                        saved.token(),
                        saved.peers(),
                        flags));
        if (hasSettings && !reduced.isEmpty()) {
            files.save(new MachineFiles.Installed(SharedSettings.RESTORED, flags));
        }
        return reduced;
    }

    private static List<String> entries(String flag, byte[] content) {
        return Objects.requireNonNull(ENTRIES.get(flag))
                .matcher(new String(content, UTF_8))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}

package io.leme.gateway.http.probe;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Routes;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import java.util.Locale;

/// Serves `/version`: the version of the Kubernetes API that the gateway implements, with the
/// suffix `+leme`. It is not the version of this program, because clients choose API features by
/// it.
public final class VersionHandler implements Handler {
    /// The newest version of the Kubernetes API. As in kube-apiserver, emulation does not change
    /// it.
    public static final String VERSION = "v" + KubernetesRelease.NEWEST + ".0+leme";

    /// The release of etcd whose API is served. Clients of its JSON API choose their paths by it.
    public static final String ETCD_VERSION = "3.7.0";

    private static final String MAJOR = "1";

    private final byte[] pretty;
    private final byte[] compact;

    public VersionHandler(Features features) {
        ObjectNode version =
                info(features).put("etcdserver", ETCD_VERSION).put("etcdcluster", ETCD_VERSION);
        this.pretty = JsonText.pretty(version);
        this.compact = JsonText.line(JsonText.compact(version));
    }

    /// The content of the response.
    public static ObjectNode info(Features features) {
        ObjectNode version = JsonNodeFactory.instance.objectNode();
        version.put("major", MAJOR).put("minor", String.valueOf(KubernetesRelease.NEWEST.minor()));
        version.put("emulationMajor", MAJOR)
                .put("emulationMinor", String.valueOf(features.release().minor()));
        version.put("minCompatibilityMajor", MAJOR)
                .put("minCompatibilityMinor", String.valueOf(features.minCompatibilityMinor()));
        version.put("gitVersion", VERSION);
        version.put("gitCommit", "").put("gitTreeState", "clean");
        version.put("buildDate", "2026-01-01T00:00:00Z");
        version.put("goVersion", "").put("compiler", "javac");
        version.put("platform", platform());
        return version;
    }

    @Override
    public Reply handle(Exchange exchange) {
        Routes.requireDocument("/version", exchange.info());
        boolean wanted = exchange.request().query().flag("pretty").orElse(true);
        return Reply.json(200, wanted ? pretty : compact);
    }

    private static String platform() {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        return system + "/" + System.getProperty("os.arch", "");
    }
}

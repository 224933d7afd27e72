package io.leme.gateway.http.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.jwt.JsonWebToken;
import io.leme.common.syntax.GoDuration;
import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.gateway.storage.ContinueToken;
import io.leme.machinery.codec.cron.CronExpression;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.format.RequestUri;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// The input goes to each parser of a short text in an object or a request. A canonical text is
/// parsed as itself.
class ShortTextFuzzTest implements FuzzTarget {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    /// The HTTP engine refuses a path that has one.
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

    @Override
    public List<byte[]> seeds() {
        return FuzzInputs.texts(
                "1.5Gi",
                "-12e3",
                "100m",
                "1h2m3.5s",
                "10.0.0.1",
                "64:ff9b::1.2.3.4",
                "fd00:1::/64",
                "https://user@[::1]:80/a%20b?c=d&e=%41#f",
                "/apis/apps/v1/watch/namespaces/a/deployments/b/status?watch=1&fieldSelector=a%3Db",
                "*/5 1-3,7 ? JAN-mar sun",
                "TZ=UTC @every 90m",
                ContinueToken.after(7, "a/b").encode());
    }

    @Override
    public boolean accepts(byte[] input) {
        String text = new String(input, UTF_8);
        var _ = MediaRange.parse(text);
        var _ = JsonWebToken.parse(text);
        return List.of(
                        isStable(text, Quantity::canonical),
                        isStable(text, each -> IpAddress.parse(each).map(IpAddress::toString)),
                        isStable(text, each -> IpNetwork.parse(each).map(IpNetwork::toString)),
                        isStable(text, ShortTextFuzzTest::continueToken),
                        GoDuration.parse(text).map(Duration::toNanos).isPresent(),
                        RequestUri.parse(text)
                                .map(uri -> uri.hostname() + uri.parameters())
                                .isPresent(),
                        isSchedule(text),
                        isRequestTarget(text))
                .contains(true);
    }

    private static boolean isStable(String text, Function<String, Optional<String>> canonical) {
        Optional<String> first = canonical.apply(text);
        assertThat(first.flatMap(canonical)).isEqualTo(first);
        return first.isPresent();
    }

    private static Optional<String> continueToken(String text) {
        try {
            return Optional.of(ContinueToken.parse(text).encode());
        } catch (ApiException refused) {
            return Optional.empty();
        }
    }

    private static boolean isSchedule(String text) {
        if (CronExpression.problem(text).isPresent()) {
            return false;
        }
        CronExpression.parse(text)
                .next(NOW, ZoneOffset.UTC)
                .ifPresent(next -> assertThat(next).isAfter(NOW));
        return true;
    }

    private static boolean isRequestTarget(String text) {
        String[] parts = text.split("\\?", 2);
        try {
            Query query = Query.parse(parts.length > 1 ? parts[1] : "");
            assertThat(Query.parse(query.encoded()).encoded()).isEqualTo(query.encoded());
            return text.startsWith("/")
                    && !INVALID_ESCAPE.matcher(parts[0]).find()
                    && RequestInfoParser.parse("GET", RequestPath.decode(parts[0]), query) != null;
        } catch (ApiException refused) {
            return false;
        }
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (1 << 20) + 2000L * inputBytes;
    }
}

package io.leme.testing;

import java.util.List;

/// The JVM of a server that a test starts. It lives for seconds, so most of its processor time goes
/// into the start.
public final class ServerJvm {
    /// The options, before the class path.
    public static final List<String> OPTIONS =
            List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-BytecodeVerificationRemote",
                    // As the launcher: config/launcher/jvm.sh has the reasons.
                    "-XX:MetaspaceSize=128m",
                    "-Dio.netty.jfr.enabled=false",
                    "-Djava.properties.date=-",
                    "-Dkeystore.pkcs12.keyPbeIterationCount=1",
                    "-Djdk.reflect.useNativeAccessorOnly=true");

    private ServerJvm() {}
}

package io.leme.bench;

import java.util.List;

/// JVM options for servers that run for seconds only: the C2 compiler would use more CPU time than
/// it saves, and most of the rest goes into the start.
public final class ShortLivedJvm {
    public static final List<String> OPTIONS =
            List.of(
                    "-Xmx256m",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-BytecodeVerificationRemote",
                    // As the launcher: config/launcher/jvm.sh has the reasons.
                    "-XX:MetaspaceSize=128m",
                    "-Dio.netty.jfr.enabled=false",
                    "-Dorg.apache.ratis.thirdparty.io.netty.jfr.enabled=false",
                    "-Djava.properties.date=-",
                    "-Dkeystore.pkcs12.keyPbeIterationCount=1",
                    "-Djdk.reflect.useNativeAccessorOnly=true");

    private ShortLivedJvm() {}
}

package io.leme.launcher.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the launcher measures and divides memory. All sizes are in MB.
@Tag("process")
class LauncherMemoryTest {
    private static final Path PARTS = SourceTree.path("config/launcher");

    @TempDir Path root;

    @ParameterizedTest
    @CsvSource({
        "Leme, 384, MaxHeapSize=168m MaxNewSize=56m InitialHeapSize=80m nativeMegabytes=56",
        "Leme, 512, MaxHeapSize=224m MaxNewSize=64m InitialHeapSize=80m nativeMegabytes=128",
        "Leme, 2926, MaxHeapSize=1280m MaxNewSize=106m InitialHeapSize=112m nativeMegabytes=1486",
        "Store, 192, MaxHeapSize=64m MaxNewSize=21m InitialHeapSize=64m nativeMegabytes=0",
        "Store, 512, MaxHeapSize=176m MaxNewSize=58m InitialHeapSize=80m nativeMegabytes=176",
        "Store, 1024, MaxHeapSize=432m MaxNewSize=144m InitialHeapSize=80m nativeMegabytes=432",
        "Store, 9440,MaxHeapSize=1280m MaxNewSize=160m InitialHeapSize=80m nativeMegabytes=8000"
    })
    void theHeapLeavesRoomForTheRestOfTheServer(String main, int memory, String sizes)
            throws Exception {
        assertThat(sizes(main, memory, "")).isEqualTo(sizes);
    }

    @ParameterizedTest
    @CsvSource({
        "LEME_JAVA_OPTS=-Xmx1g, 1024, 864",
        "LEME_JAVA_OPTS=-Xmx67108864, 64, 1824",
        "LEME_JAVA_OPTS=-Xms1500M, 1500, 388",
        "LEME_JAVA_OPTS=-XX:MaxRAMPercentage=75.0, 1536, 352",
        "LEME_JAVA_OPTS=-XX:MaxRAM=1g, 256, 1632",
        "JAVA_TOOL_OPTIONS=-XX:MaxHeapSize=307200k, 300, 1588",
        "JDK_JAVA_OPTIONS=-Xmx1g LEME_JAVA_OPTS=-Xmx200m, 200, 1688"
    })
    void theRestFollowsFromAHeapThatTheUserSets(String variables, int heap, int rest)
            throws Exception {
        assertThat(sizes("Store", 2048, variables))
                .startsWith("MaxHeapSize=" + heap + "m ")
                .endsWith(" nativeMegabytes=" + rest);
    }

    @ParameterizedTest
    @CsvSource({
        "Store, 1024, '', true",
        "Store, 512, '', false",
        "Store, 4096, LEME_JAVA_OPTS=-Xmx128m, false",
        "Store, 4096, LEME_JAVA_OPTS=-Xmn32m, false",
        "Leme, 1024, '', false"
    })
    void aMemberWithEnoughMemoryHasALowerLimitOfItsYoungGeneration(
            String main, int memory, String variables, boolean limited) throws Exception {
        assertThat(words(main, memory, variables).contains("-XX:NewSize=48m")).isEqualTo(limited);
    }

    @ParameterizedTest
    @CsvSource({"api-gateway, 2048, true", "api-gateway, 1024, false", "raft-store, 4096, false"})
    void allTrainedServersOptimizeEarlyAndAGatewayWithEnoughMemoryWarmsUp(
            String module, int memory, boolean warmsUp) throws Exception {
        String script =
                """
                find_memory() { memory=%d; }
                find_cache() { cache=a.aot native=none; }
                LEME_AOT=on use_prepared_files %s
                echo "${options[@]}"
                """
                        .formatted(memory, module);

        String options = bash(script);

        assertThat(options).contains("/trained.options");
        assertThat(options.contains("CICompilerCount")).isEqualTo(module.equals("api-gateway"));
        assertThat(options.contains("warmUp=true")).isEqualTo(warmsUp);
    }

    @ParameterizedTest
    @CsvSource({
        "4096, '', 106, true",
        "32768, LEME_JAVA_OPTS=-Xmx16g, 1365, true",
        "1024, '', 64, false"
    })
    void aGatewayWithEnoughMemoryHasAConcurrentCollector(
            int memory, String variables, int young, boolean concurrent) throws Exception {
        String words = words("Gateway", memory, variables);

        assertThat(words).contains("MaxNewSize=" + young + "m");
        assertThat(words.contains("large-gateway.options")).isEqualTo(concurrent);
    }

    @Test
    void aGatewayFixesItsSurvivorSpacesUnlessTheUserSizesItsHeap() throws Exception {
        assertThat(words("Leme", 4096, "LEME_JAVA_OPTS=-XX:TieredStopAtLevel=1"))
                .contains("-XX:NewSize=48m", "InitialSurvivorRatio");
        assertThat(words("Gateway", 4096, "LEME_JAVA_OPTS=-Xmx256m")).contains("-XX:NewSize=32m");
        assertThat(words("Leme", 4096, "LEME_JAVA_OPTS=-Xms1g"))
                .doesNotContain("InitialSurvivorRatio");
    }

    @ParameterizedTest
    @CsvSource({
        "262144, machine=64, 8192, true",
        "262144, machine=4, 8192, false",
        "2000000, machine=64, 16384, true",
        "32768, machine=64, 1280, false",
        "1048576, machine=64, 1280, false",
        "16384, machine=8 LEME_JAVA_OPTS=-Xmx4g, 4096, true"
    })
    void aMemberGrowsWithAMachineWhoseMemoryIsKnown(
            int memory, String variables, int heap, boolean concurrent) throws Exception {
        String words = words("Store", memory, variables);

        assertThat(words).contains("MaxHeapSize=" + heap + "m");
        assertThat(words.contains("+UseG1GC")).isEqualTo(concurrent);
    }

    @ParameterizedTest
    @CsvSource({
        "Store, LEME_JAVA_OPTS=-Xmx160m, 160, 53",
        "Store, _JAVA_OPTIONS=-XX:MaxHeapSize=96m, 96, 32",
        "Store, JAVA_TOOL_OPTIONS=-XX:MaxRAMPercentage=2, 163, 54",
        "Store, JDK_JAVA_OPTIONS=@$1/options, 120, 40",
        "Store, LEME_JAVA_OPTS=-XX:VMOptionsFile=$1/options, 120, 40",
        "Gateway, LEME_JAVA_OPTS=-Xmx64m, 64, 21",
        "Leme, LEME_JAVA_OPTS=-XX:MaxRAM=384m, 96, 32"
    })
    void theYoungGenerationIsAThirdOfASmallHeapThatTheUserSets(
            String main, String variables, int heap, int young) throws Exception {
        Files.writeString(root.resolve("options"), "\"-Xmx120m\"\n# -Xmx4g\n");

        assertThat(sizes(main, 8192, variables))
                .startsWith("MaxHeapSize=%dm MaxNewSize=%dm ".formatted(heap, young));
    }

    @ParameterizedTest
    @CsvSource({"Store, 1024, 64, 2", "Leme, 8192, 2, 2", "Gateway, 8192, 64, 4"})
    void gatewaysAndSmallServersHaveFewPoolsOfBuffers(
            String main, int memory, int processors, int pools) throws Exception {
        assertThat(words(main, memory, "machine=" + processors).lines())
                .contains("-Dio.netty.allocator.numDirectArenas=" + pools);
    }

    @Test
    void aHeapThatDoesNotFitIsReported() throws Exception {
        assertThat(sizes("Store", 512, "LEME_JAVA_OPTS=-Xmx1g"))
                .startsWith("a heap of 1024 MB does not fit beside the JVM into the 512 MB")
                .endsWith(" nativeMegabytes=0");
    }

    /// The machine has 4096 MB. A limit of -1 stands for the way in which each version says "none".
    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max, 512, 512",
        "0::/pod/member, pod/member/memory.max, 512, 512",
        "0::/pod/member, pod/memory.max, 700, 700",
        "0::/pod/member, pod/member/memory.max, 8192, 4096",
        "0::/pod/member, pod/member/memory.max, -1, 4096",
        "0::/pod/member, pod/member/memory.high, 600, 600",
        "0::/pod/member, pod/memory.high, 300, 300",
        "0::/pod/member, pod/member/memory.high, 8192, 4096",
        "0::/pod/member, pod/member/memory.high, -1, 4096",
        "4:memory:/pod/member, memory/pod/memory.limit_in_bytes, 1024, 1024",
        "4:memory:/pod/member, memory/pod/member/memory.limit_in_bytes, -1, 4096",
        "'4:cpu,memory:/path/on/the/host', memory/memory.limit_in_bytes, 384, 384"
    })
    void theMemoryIsThatOfTheMachineOrOfTheSmallestGroup(
            String group, String file, long limit, String memory) throws Exception {
        String none = group.startsWith("0::") ? "max" : "9223372036854771712";
        Files.createDirectories(root.resolve("sys/fs/cgroup/pod/member"));
        Files.createDirectories(root.resolve("sys/fs/cgroup/memory/pod/member"));
        Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(root.resolve("proc/meminfo"), "MemTotal:  4194304 kB\n");
        Files.writeString(root.resolve("proc/self/cgroup"), "5:pids:/other\n" + group + "\n");
        Files.writeString(
                root.resolve("sys/fs/cgroup").resolve(file),
                (limit < 0 ? none : Long.toString(limit << 20)) + "\n");

        assertThat(bash("find_memory \"$1\" && echo $memory")).isEqualTo(memory);
    }

    @ParameterizedTest
    @CsvSource({
        "8192, machine=64, 8, 6704",
        "512, machine=64, 4, 112",
        "8192, machine=64 LEME_JAVA_OPTS=-Xmx4g, 25, 3752",
        "8192, LEME_JAVA_OPTS=-XX:ActiveProcessorCount=64, 8, 6704",
        "8192, machine=64 LEME_JAVA_OPTS=-XX:ActiveProcessorCount=2, 2, 6752"
    })
    void aServerUsesNoMoreProcessorsThanItsMemoryAffords(
            int memory, String variables, int processors, int rest) throws Exception {
        assertThat(words("Leme", memory, variables).lines())
                .contains("-Dleme.store.nativeMegabytes=" + rest)
                .filteredOn(word -> word.contains("ActiveProcessorCount"))
                .endsWith("-XX:ActiveProcessorCount=" + processors);
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, cpu.max, 250000 100000, 3",
        "0::/, cpu.max, max 100000, 64",
        "'3:cpu,cpuacct:/', cpu/cpu.cfs_quota_us, 100000, 2",
        "'3:cpu,cpuacct:/', cpu/cpu.cfs_quota_us, -1, 64"
    })
    void theProcessorsAreThoseOfTheMachineOrOfTheQuota(
            String group, String file, String quota, String processors) throws Exception {
        Files.createDirectories(root.resolve("sys/fs/cgroup/cpu"));
        Files.createDirectories(root.resolve("proc/self"));
        Files.writeString(root.resolve("proc/self/cgroup"), group + "\n");
        Files.writeString(root.resolve("sys/fs/cgroup/cpu/cpu.cfs_period_us"), "50000\n");
        Files.writeString(root.resolve("sys/fs/cgroup").resolve(file), quota + "\n");

        assertThat(bash("nproc() { echo 64; }; find_processors \"$1\" && echo $processors"))
                .isEqualTo(processors);
    }

    private String sizes(String main, int memory, String variables) throws Exception {
        return words(main, memory, variables)
                .lines()
                .filter(word ->
                        word.matches("a heap of.*|.*(\\w(Heap|New)Size|nativeMegabytes)=.*"))
                .map(word -> word.replaceFirst("^-(XX:|Dleme.store.)", ""))
                .collect(Collectors.joining(" "));
    }

    private String words(String main, int memory, String variables) throws Exception {
        return bash(
                """
                say() { echo "$*"; }
                find_memory() { memory=%d; }
                nproc() { echo "${machine:-2}"; }
                for_control_groups() { :; }
                find_jars() { jars=(.); }
                home= %s
                jvm module %sMain
                printf '%%s\\n' "${words[@]}"
                """
                        .formatted(memory, variables, main));
    }

    private String bash(String script) throws IOException, InterruptedException {
        String load = "JAVA_HOME= parts=$0 && . \"$0/memory.sh\" && . \"$0/jvm.sh\"\n";
        var builder =
                new ProcessBuilder(
                        "bash", "-euc", load + script, PARTS.toString(), root.toString());
        builder.environment().keySet().removeIf(name -> name.contains("JAVA"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}

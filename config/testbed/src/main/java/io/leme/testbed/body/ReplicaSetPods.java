package io.leme.testbed.body;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The pods of one Deployment, as its ReplicaSet creates them and their kubelets report them.
///
/// A pod of [#LARGE_BYTES] has four containers with probes, resources and mounts, and 120
/// environment variables. It mounts a config map and a secret with the name of the Deployment, and
/// the server's admission adds a token volume with a random name. Other sizes have more or fewer
/// variables and containers. Unlike those of a real ReplicaSet, the pods have their name and their
/// node from the start.
///
/// Threads: any.
public final class ReplicaSetPods {
    public static final int LARGE_BYTES = 28 * 1024;
    public static final int SMALL_BYTES = LARGE_BYTES / 10;
    public static final int MIN_BYTES = PodText.PLAIN_POD_BYTES;

    /// Has no common factor with the number of suffixes, so that different pods get different ones.
    private static final long SUFFIX_STRIDE = 8_868_113;

    private static final BodyTemplate CONDITION =
            BodyTemplate.json(
                    """
                    {"status":{"conditions":[{"type":"Ready","status":"True","message":\
                    "probe %s"}]}}\
                    """
                            .formatted(PodText.NUMBER),
                    List.of(PodText.NUMBER));

    private final String deployment;
    private final String replicaSet;
    private final BodyTemplate json;
    private final BodyTemplate protobuf;
    private final BodyTemplate unnamed;
    private final BodyTemplate unscheduled;
    private final BodyTemplate status;

    /// @param number of the Deployment, which decides its name, images and variables
    /// @param storedBytes about the size of a pod's JSON with managed fields and [#runningStatus]
    /// @param ownerUid of the ReplicaSet; a garbage collector deletes the pods if there is none
    public ReplicaSetPods(int number, int storedBytes, String ownerUid) {
        this(new PodText(number, storedBytes), ownerUid);
    }

    private ReplicaSetPods(PodText text, String ownerUid) {
        this(text.deployment(), text.replicaSet(), text.pod(ownerUid), text.runningStatus());
    }

    private ReplicaSetPods(String deployment, String replicaSet, String pod, String running) {
        this.deployment = deployment;
        this.replicaSet = replicaSet;
        this.json =
                BodyTemplate.json(
                        pod, List.of(PodText.SUFFIX, PodText.NODE, PodText.TIER, PodText.NUMBER));
        this.protobuf = BodyTemplate.protobuf(pod, List.of(PodText.SUFFIX, PodText.NODE));
        this.unnamed =
                BodyTemplate.protobuf(
                        pod.replace(replicaSet + "-" + PodText.SUFFIX, ""), List.of(PodText.NODE));
        this.unscheduled =
                BodyTemplate.protobuf(pod.replace(PodText.NODE, ""), List.of(PodText.SUFFIX));
        List<String> reported = new ArrayList<>(List.of(PodText.POD_IP, PodText.HOST_IP));
        IntStream.range(0, PodText.MAX_CONTAINERS)
                .mapToObj(PodText::containerId)
                .forEach(reported::add);
        this.status = BodyTemplate.json(running, reported);
    }

    /// The pods of [PodText#WEB], which exist in JSON only, and have no status.
    static ReplicaSetPods web() {
        return new ReplicaSetPods("web", "web-7d4b9c6f5d", PodText.WEB, "");
    }

    /// The name of the Deployment, of its config map and of its secret, and the label `app`.
    public String deployment() {
        return deployment;
    }

    /// @param pod a number below 14 million
    public String name(long pod) {
        return replicaSet + "-" + suffix(pod);
    }

    /// @param node a number below a million
    public static String nodeName(int node) {
        return "node-" + digits(node, 6);
    }

    public byte[] json(long pod, int node) {
        return json(pod, node, 0);
    }

    byte[] json(long pod, int node, long generation) {
        return json.fill(
                suffix(pod),
                nodeName(node),
                digits(pod % 10, PodText.TIER.length()),
                digits(generation, PodText.NUMBER.length()));
    }

    public byte[] protobuf(long pod, int node) {
        return protobuf.fill(suffix(pod), nodeName(node));
    }

    /// A pod without a node.
    public byte[] unscheduledProtobuf(long pod) {
        return unscheduled.fill(suffix(pod));
    }

    /// A pod whose name the server generates.
    byte[] unnamedProtobuf(int node) {
        return unnamed.fill(nodeName(node));
    }

    /// The patch of the subresource `status` with which a kubelet reports that the pod runs.
    public byte[] runningStatus(long pod, int node) {
        var random = new RandomText(pod * 31 + replicaSet.hashCode());
        String[] values = new String[2 + PodText.MAX_CONTAINERS];
        Arrays.setAll(
                values,
                i ->
                        switch (i) {
                            case 0 -> address(128, pod * SUFFIX_STRIDE);
                            case 1 -> address(100, node);
                            default -> random.hex(PodText.CONTAINER_ID_LENGTH);
                        });
        return status.fill(values);
    }

    /// A patch of the subresource `status` that changes the message of the condition `Ready`.
    ///
    /// @param number differs between two patches of the same pod
    public static byte[] conditionPatch(long number) {
        return CONDITION.fill(digits(number, PodText.NUMBER.length()));
    }

    static String digits(long number, int length) {
        String text = Long.toString(number);
        return "0".repeat(length - text.length()) + text;
    }

    private static String suffix(long pod) {
        int radix = RandomText.NAME_CHARACTERS.length();
        var suffix = new char[PodText.SUFFIX.length()];
        long rest = (pod + 1) * SUFFIX_STRIDE;
        for (int i = 0; i < suffix.length; i++, rest /= radix) {
            suffix[i] = RandomText.NAME_CHARACTERS.charAt((int) (rest % radix));
        }
        return new String(suffix);
    }

    /// An address whose last three parts have three digits each.
    static String address(int network, long number) {
        return "10."
                + (network + number / 22_500 % 27)
                + "."
                + (100 + number / 150 % 150)
                + "."
                + (100 + number % 150);
    }
}

package dev.lockstep.testing;

import java.util.List;

/** Options for a JVM that ends soon. Starting servers takes most of the tests' time. */
public final class ShortRun {
    /** Little compiling, no collections while the heap grows, fewer page faults (on Linux), no verification of classes. */
    public static final List<String> OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m",
        "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages", "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-BytecodeVerificationRemote", "-XX:Tier3InvocationThreshold=1000", "-XX:Tier3MinInvocationThreshold=500",
        "-XX:Tier3CompileThreshold=6000",
        // with only the first compiler the code cache would have 48 MB, and methods would be evicted and compiled again
        "-XX:ReservedCodeCacheSize=200m", "-XX:SweeperThreshold=50",
        // the default table is too small for a server's classes, and grows late
        "-XX:+UnlockExperimentalVMOptions", "-XX:SymbolTableSize=1048576");
    public static final String LINE = String.join(" ", OPTIONS);

    private ShortRun() {
    }
}

package dev.lockstep.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The resources that were used until a moment, or between two moments.
 *
 * @param serverCpu CPU seconds of the server's process
 * @param databaseCpu CPU seconds of all of PostgreSQL's processes
 * @param clientCpu CPU seconds of this process, which is the load generator and also runs the limit's driver
 * @param walBytes bytes of write-ahead log
 * @param compiling seconds for which the JIT compilers of the server and of this process were busy
 * @param seconds the time that has passed
 */
record Usage(double serverCpu, double databaseCpu, double clientCpu, long walBytes, double compiling, double seconds) {
    static final Usage NONE = new Usage(0, 0, 0, 0, 0, 0);
    /** Linux reports CPU time in hundredths of a second, whatever tick the kernel uses. */
    private static final double TICKS_PER_SECOND = 100;
    // indexes of fields in /proc/<pid>/stat, counted from the state, which follows the name
    private static final int USER = 11;
    private static final int SYSTEM = 12;
    private static final int ENDED_CHILDREN_USER = 13;
    private static final int ENDED_CHILDREN_SYSTEM = 14;

    /** Reads the processes' CPU times. */
    static Usage now(long serverPid, long postmasterPid, long walBytes) {
        return new Usage(cpu(stat(serverPid), false), family(postmasterPid), cpu(stat(ProcessHandle.current().pid()), false), walBytes,
                Compilers.busySeconds(serverPid), System.nanoTime() / 1e9);
    }

    Usage minus(Usage before) {
        return new Usage(serverCpu - before.serverCpu, databaseCpu - before.databaseCpu, clientCpu - before.clientCpu,
                walBytes - before.walBytes, compiling - before.compiling, seconds - before.seconds);
    }

    Usage plus(Usage other) {
        return new Usage(serverCpu + other.serverCpu, databaseCpu + other.databaseCpu, clientCpu + other.clientCpu,
                walBytes + other.walBytes, compiling + other.compiling, seconds + other.seconds);
    }

    /** The compilers' share of the CPU time of all processes, or of one core if they used less. */
    double compilerShare() {
        return seconds == 0 ? 0 : compiling / Math.max(seconds, serverCpu + databaseCpu + clientCpu);
    }

    /** The first process of PostgreSQL, its running children, and the ended children, which it has counted itself. */
    private static double family(long postmasterPid) {
        double all = cpu(stat(postmasterPid), true);
        for (ProcessHandle child : ProcessHandle.of(postmasterPid).map(ProcessHandle::children).orElseThrow().toList()) {
            try {
                all += cpu(stat(child.pid()), false);
            } catch (UncheckedIOException ended) {
                // the child has just ended; its parent counts it the next time
            }
        }
        return all;
    }

    /**
     * Reads CPU seconds from the text of {@code /proc/<pid>/stat}. The name of a process may contain anything, so fields are counted from
     * its end.
     */
    static double cpu(String stat, boolean withEndedChildren) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long ticks = Long.parseLong(fields[USER]) + Long.parseLong(fields[SYSTEM]);
        if (withEndedChildren) {
            ticks += Long.parseLong(fields[ENDED_CHILDREN_USER]) + Long.parseLong(fields[ENDED_CHILDREN_SYSTEM]);
        }
        return ticks / TICKS_PER_SECOND;
    }

    private static String stat(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.lockstep.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from Linux on which ports processes listen. */
public final class OpenPorts {
    private static final String LISTENING = "0A";
    private static final String UNCONNECTED = "07";
    private static final String LOOPBACK = "(0{16}FFFF0000)?0100007F|0{24}01000000";

    private OpenPorts() {}

    public static boolean areKnown() {
        return Files.exists(Path.of("/proc/net/tcp"));
    }

    /** Such as "tcp loopback 6632" and "udp network 2904". */
    public static Set<String> of(Stream<ProcessHandle> processes) throws IOException {
        assumeTrue(areKnown(), "this is not Linux");
        Set<String> files = processes.flatMap(process -> Stream.ofNullable(new File("/proc/" + process.pid() + "/fd").listFiles()))
            .flatMap(Stream::of).flatMap(OpenPorts::target).collect(Collectors.toSet());
        Set<String> ports = new TreeSet<>();
        for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
            Path file = Path.of("/proc/net", table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] columns = line.strip().split(" +");
                if (columns[3].equals(table.startsWith("tcp") ? LISTENING : UNCONNECTED) && files.contains("socket:[" + columns[9] + "]")) {
                    String[] address = columns[1].split(":");
                    ports.add(table.substring(0, 3) + (address[0].matches(LOOPBACK) ? " loopback " : " network ")
                        + Integer.parseInt(address[1], 16));
                }
            }
        }
        return ports;
    }

    private static Stream<String> target(File descriptor) {
        try {
            return Stream.of(Files.readSymbolicLink(descriptor.toPath()).toString());
        } catch (IOException closedMeanwhile) {
            return Stream.empty();
        }
    }
}

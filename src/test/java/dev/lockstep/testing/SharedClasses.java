package dev.lockstep.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Lets the servers of tests read classes that an earlier one has parsed. That saves a fifth of the CPU of each start. */
final class SharedClasses {
    private static final Path FOLDER = Path.of(System.getProperty("test.war")).resolveSibling("shared-classes");
    private static final Path ARCHIVE = FOLDER.resolve("server.jsa");

    private SharedClasses() {}

    /** For a server that is about to start. The JVM ignores what no longer fits its jars. */
    static List<String> options() {
        return List.of(Files.exists(ARCHIVE) ? "-XX:SharedArchiveFile=" + ARCHIVE : "-XX:+RecordDynamicDumpInfo",
            "-Xlog:cds=off,cds+dynamic=off");
    }

    /** Keeps the classes of a server if it is the first of all forks. It is then killed, because a JVM can crash after such a dump. */
    static void takeFrom(ServerProcess server) {
        if (!FOLDER.toFile().mkdir()) {
            return;
        }
        Path part = FOLDER.resolve("part.jsa");
        try {
            new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), Long.toString(server.pid()), "VM.cds",
                "dynamic_dump", part.toString()).redirectErrorStream(true).redirectOutput(FOLDER.resolve("log").toFile()).start()
                .onExit().join();
            Files.move(part, ARCHIVE, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            System.getLogger(SharedClasses.class.getName()).log(System.Logger.Level.INFO, "servers start without shared classes: {0}", e);
        }
        server.kill9();
    }
}

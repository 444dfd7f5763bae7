import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;

/** Writes the properties that pom.xml cannot calculate into the file that the first argument names. The second is a warning. */
final class BuildProperties {
    private BuildProperties() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        Files.createDirectories(file.getParent());
        Files.write(file, List.of("lockstep.commit=" + commit(), "test.ports=" + ports(), "test.postgres.password=" + UUID.randomUUID()));
        if (arguments.length > 1 && !arguments[1].isEmpty()) {
            System.out.println("[WARNING] " + arguments[1]);
        }
    }

    /** Empty without git or its repository. Such a build is told by {@code -Dlockstep.commit}. */
    private static String commit() {
        try {
            Process git = new ProcessBuilder("git", "--git-dir=.git", "describe", "--always", "--dirty", "--exclude=*")
                .redirectError(Redirect.DISCARD).start();
            return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException noGit) {
            return "";
        }
    }

    /**
     * The three middle digits of ports for this build alone, so that several checkouts can run their tests side by side. The first digit
     * is the number of the fork, and the last tells HTTP (1), management (2) and PostgreSQL (3) apart. FreePorts uses others.
     */
    private static String ports() {
        int chosen = new Random().ints(1000, 0, 200)
            .filter(n -> isFree(10_001 + 10 * n) && isFree(20_001 + 10 * n) && isFree(30_001 + 10 * n)).findFirst().orElse(0);
        return String.format(Locale.ROOT, "%03d", chosen);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}

package dev.lockstep.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The unpacked archive of Lockstep. */
@NullMarked
record Archive(Path home) {
    static final String WAR = "lockstep.war";
    static final String RAR = "lockstep-jms.rar";
    static final List<String> DEPLOYMENTS = List.of(WAR, RAR);

    Path file(String deployment) {
        return deployment.equals(WAR) ? home.resolve("standalone/deployments").resolve(WAR) : home.resolve(deployment);
    }

    List<String> script(String name) {
        try {
            return Files.readAllLines(home.resolve("server-config").resolve(name));
        } catch (IOException e) {
            throw new Refusal("The archive is not complete", e);
        }
    }

    /** The end of dedicated-server.cli. The rest would undo what an operator has changed since. */
    List<String> scriptForWebApplications() {
        return script("dedicated-server.cli").stream().dropWhile(line -> !line.startsWith("# --- web applications")).toList();
    }

    /** The expression that lockstep.cli gives an attribute of the data source. */
    String dataSourceAttribute(String name) {
        Pattern write = Pattern.compile("LockstepDS:write-attribute\\(name=" + name + ",value=\"(.*)\"\\)");
        return script("lockstep.cli").stream().flatMap(line -> write.matcher(line).results()).map(match -> match.group(1)).findFirst()
            .orElseThrow(() -> new Refusal("server-config/lockstep.cli does not set " + name));
    }

    /** Whether a deployment of the server is this archive's, and runs. */
    boolean runsAs(Model deployment) {
        if (!DEPLOYMENTS.contains(deployment.name()) || !deployment.text("status").equals("OK")) {
            return false;
        }
        Model content = Model.root(deployment.value("content").get(0));
        try {
            return content.at("hash").exists() && Arrays.equals(content.value("hash").asBytes(),
                MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(file(deployment.name()))));
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new Refusal("The archive is not complete", e);
        }
    }

    /** The running server may have a jar open, so no file is overwritten in place. */
    void copyModules(Path wildFly) {
        try (Stream<Path> files = Files.walk(home.resolve("modules/dev"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = wildFly.resolve(home.relativize(file));
                Files.createDirectories(target.getParent());
                Path copy = Files.copy(file, target.resolveSibling(target.getFileName() + ".new"), StandardCopyOption.REPLACE_EXISTING);
                Files.move(copy, target, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new Refusal("Cannot copy Lockstep's modules into " + wildFly + ". Run the installer as a user who may write there", e);
        }
    }
}

package dev.lockstep.install;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jboss.as.cli.CommandContext;
import org.jboss.as.cli.CommandContextFactory;
import org.jboss.as.cli.CommandLineException;
import org.jboss.as.cli.impl.CommandContextConfiguration;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jspecify.annotations.NullMarked;

/** The connection to a running WildFly, made as jboss-cli.sh makes it. */
@NullMarked
final class Server implements AutoCloseable {
    /** Also how long a reload may take. */
    private static final String TIMEOUT_MILLIS = "300000";

    private final CommandContext cli;

    Server(Map<String, String> options) {
        CommandContextConfiguration.Builder settings = new CommandContextConfiguration.Builder()
            .setController(options.get("--controller"))
            .setClientBindAddress(options.get("--bind"))
            .setUsername(options.get("--user"))
            .setDisableLocalAuth(options.containsKey("--user") || options.containsKey("--no-local-auth"))
            .setConnectionTimeout(Integer.parseInt(options.getOrDefault("--timeout", TIMEOUT_MILLIS)))
            .setErrorOnInteract(options.containsKey("--error-on-interact"))
            .setValidateOperationRequests(false);
        if (options.containsKey("--password")) {
            settings.setPassword(options.get("--password").toCharArray());
        }
        if (options.containsKey("--command-timeout")) {
            settings.setCommandTimeout(Integer.valueOf(options.get("--command-timeout")));
        }
        // there the command line finds its ways to log in
        Thread.currentThread().setContextClassLoader(CommandContext.class.getClassLoader());
        try {
            cli = CommandContextFactory.getInstance().newCommandContext(settings.build());
            cli.connectController();
        } catch (CommandLineException e) {
            throw new Refusal("Cannot connect to WildFly. It must run, and --controller=host:port names its management port", e);
        }
        cli.captureOutput(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }

    /** Runs the lines of a script of jboss-cli.sh. */
    void run(List<String> lines) {
        for (String line : lines) {
            try {
                cli.handle(line.strip());
            } catch (CommandLineException e) {
                throw new Refusal("WildFly failed at \"" + line.strip() + "\"", e);
            }
        }
    }

    void run(String line) {
        run(List.of(line));
    }

    /** The result of an operation that must succeed. */
    ModelNode execute(ModelNode operation) {
        ModelNode response = respond(operation);
        if (!Operations.isSuccessfulOutcome(response)) {
            throw new Refusal("WildFly refused " + operation.get("operation").asString() + ": "
                + Operations.getFailureDescription(response).asString());
        }
        return response.get("result");
    }

    /** The result of an operation, or undefined if it fails. */
    ModelNode ask(ModelNode operation) {
        ModelNode response = respond(operation);
        return Operations.isSuccessfulOutcome(response) ? response.get("result") : new ModelNode();
    }

    /** All or none. */
    void executeTogether(List<ModelNode> operations) {
        ModelNode composite = Operations.createCompositeOperation();
        operations.forEach(operation -> composite.get("steps").add(operation));
        execute(composite);
    }

    private ModelNode respond(ModelNode operation) {
        try {
            return cli.getModelControllerClient().execute(operation);
        } catch (IOException e) {
            throw new Refusal("The connection to WildFly is lost; see its log", e);
        }
    }

    @Override
    public void close() {
        cli.terminateSession();
    }
}

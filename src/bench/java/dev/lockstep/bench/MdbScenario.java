package dev.lockstep.bench;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Management;
import dev.lockstep.testing.ServerProcess;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** The same message-driven bean on Lockstep and on Artemis with XA: by turns, in one WildFly as it is distributed, on one PostgreSQL. */
record MdbScenario(String name) implements Scenario {
    /**
     * Artemis has room for all jobs in memory, its journal waits no longer than a fast disk needs, and Narayana logs into a journal. Both
     * sides have pools that are large enough.
     */
    private static final String SETUP = """
        xa-data-source add --name=xa --jndi-name=java:/jdbc/xa --driver-name=lockstep-postgresql --max-pool-size=32 --use-ccm=true \
        --xa-datasource-class=org.postgresql.xa.PGXADataSource --user-name=postgres --password=%s \
        --xa-datasource-properties=ServerName=localhost,PortNumber=%d,DatabaseName=postgres
        /subsystem=ejb3/strict-max-bean-instance-pool=mdb-strict-max-pool:undefine-attribute(name=derive-size)
        /subsystem=ejb3/strict-max-bean-instance-pool=mdb-strict-max-pool:write-attribute(name=max-pool-size,value=32)
        /subsystem=messaging-activemq/server=default/address-setting=#:write-attribute(name=max-size-bytes,value=-1)
        /subsystem=messaging-activemq/server=default:write-attribute(name=journal-buffer-timeout,value=200000)
        /subsystem=transactions:write-attribute(name=use-journal-store,value=true)
        reload""";

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Needs needs() {
        return Needs.SERVER;
    }

    @Override
    public Result measure(Bench ofHttp) throws Exception {
        int port = FreePorts.next();
        try (ServerProcess server = Bench.prepared(ofHttp.options(), ServerProcess.distributed("bench-mdb", port).withArtemis())) {
            server.launch();
            Awaitility.await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> Http.to(port).get("/").status() == 200);
            server.install("--jms");
            server.administer(SETUP.formatted(server.database().password(), server.database().port()));
            Bench bench = Bench.of(ofHttp.options(), server);
            try (Management management = Management.of(server.managementPort())) {
                return compare(bench, new JobTurns(bench, new MdbJobs(server, management, Http.to(port), false).deploy()),
                    new JobTurns(bench, new MdbJobs(server, management, Http.to(port), true).deploy()));
            }
        }
    }

    private Result compare(Bench bench, JobTurns lockstep, JobTurns artemis) throws Exception {
        // twice, because each side makes the JVM compile shared code anew
        for (JobTurns side : List.of(lockstep, artemis, lockstep, artemis)) {
            side.warmUp(bench.options().firstWarmUp().dividedBy(3));
        }
        Totals own = Totals.none();
        Totals other = Totals.none();
        for (int i = 0; i < bench.options().slices(); i++) {
            own = own.plus(lockstep.turn(bench.options().slice()));
            other = other.plus(artemis.turn(bench.options().slice()));
        }
        lockstep.check();
        artemis.check();
        return Result.of(name, "jobs", "Artemis with XA", Jobs.AT_ONCE, own, other);
    }
}

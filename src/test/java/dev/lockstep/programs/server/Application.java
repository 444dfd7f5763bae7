package dev.lockstep.programs.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.programs.server.Outcome.Verdict;
import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.programs.server.app.Statement;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs programs in the deployed {@link ProgramsArchive}, and reads what they have stored. */
record Application(Http http, Broker lockstep, TestDatabase database) {
    private static final int AT_ONCE = 100;
    private static final int SHOWN_FAILURES = 3;
    private static final String MESSAGES = """
        select trim('"' from m.payload) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
        join lockstep.queue q on q.id = p.queue_id where q.name = ?
        union all select timer_key from lockstep.timer where queue_name = ?""";

    Application {
        database.execute("create table if not exists public.server_twin (id text primary key)");
        // an inner transaction would wait for an outer one that has created the queue
        assertEquals(201, lockstep.push(Entry.OUTPUT, null, null, "first").status());
    }

    void awaitDeployed() {
        await().until(() -> http.get("/programs/?prefix=none").status() == 200);
    }

    /** Fails with the first programs that break the rule, each as short as it can be. */
    void assertObey(List<Program> programs) {
        List<Outcome> broken = run(programs).stream().filter(outcome -> outcome.verdict() != Verdict.OBEYS).toList();
        if (!broken.isEmpty()) {
            throw new AssertionError(broken.size() + " of " + programs.size() + " programs break the rule:\n"
                + broken.stream().limit(SHOWN_FAILURES).map(outcome -> "\n" + shortest(outcome)).collect(Collectors.joining()));
        }
    }

    Outcome shortest(Outcome broken) {
        Optional<Outcome> shorter = run(broken.program().shorter()).stream().filter(other -> other.verdict() == broken.verdict())
            .findFirst();
        return shorter.map(this::shortest).orElse(broken);
    }

    List<Outcome> run(List<Program> programs) {
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < programs.size(); i += AT_ONCE) {
            outcomes.addAll(runTogether(programs.subList(i, Math.min(i + AT_ONCE, programs.size()))));
        }
        return outcomes;
    }

    /** Closes the connections that programs have leaked. */
    void closeLeaked() {
        assertEquals(200, http.delete("/programs/").status());
    }

    private List<Outcome> runTogether(List<Program> programs) {
        String prefix = UUID.randomUUID() + "_";
        IntStream.range(0, programs.size()).forEach(i -> start(prefix + i, programs.get(i)));
        awaitReports(prefix, programs.size());
        // each entry has one slot, which begins an empty program when the observers of the last one have returned
        List<Entry> entries = programs.stream().map(Program::entry).distinct().toList();
        entries.forEach(entry -> start(prefix + entry, new Program(entry, List.of())));
        Map<String, String[]> reports = awaitReports(prefix, programs.size() + entries.size());
        SqlSession.awaitMoved(database, Entry.OUTPUT);

        List<String> rows = database.texts("select id from public.server_twin");
        List<String> messages = database.texts(MESSAGES, Entry.OUTPUT, Entry.OUTPUT);
        return IntStream.range(0, programs.size()).mapToObj(i -> {
            String name = prefix + i;
            String[] report = reports.get(name);
            return new Outcome(programs.get(i), numbers(name, List.of(report[1].split(" "))), numbers(name, rows), numbers(name, messages),
                report[2]);
        }).toList();
    }

    private void start(String name, Program program) {
        String order = name + ":" + Statement.text(program.body());
        if (program.entry() == Entry.SERVLET) {
            Http.Response response = http.post("/programs/?order=" + URLEncoder.encode(order, StandardCharsets.UTF_8), "");
            assertEquals(200, response.status(), () -> program + response.text());
        } else {
            assertEquals(201, lockstep.push(program.entry().queue, null, null, order).status());
        }
    }

    private Map<String, String[]> awaitReports(String prefix, int count) {
        return await().pollDelay(Duration.ZERO).until(() -> http.get("/programs/?prefix=" + prefix).text().lines()
            .map(line -> line.split("\t", -1)).collect(Collectors.toMap(fields -> fields[0], fields -> fields)),
            reports -> reports.size() == count);
    }

    private static List<Integer> numbers(String program, List<String> ids) {
        String prefix = program + ".";
        return ids.stream().filter(id -> id.startsWith(prefix)).map(id -> Integer.valueOf(id.substring(prefix.length()))).sorted().toList();
    }
}

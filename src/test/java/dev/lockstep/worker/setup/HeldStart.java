package dev.lockstep.worker.setup;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jboss.shrinkwrap.api.Archive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Deploys an application of {@link Starts} while a job waits for it, and holds its migration for a while. */
@NullMarked
public record HeldStart(Broker broker, TestDatabase database) {
    private static final String HELD = """
        select count(*) from pg_locks where relation = 'public.start_migration'::regclass
          and waitstart < clock_timestamp() - interval '600 ms'""";

    public static WebArchive war(String name, Class<?>... parts) {
        return with(ShrinkWrap.create(WebArchive.class, name), "WEB-INF/classes/", parts);
    }

    /** {@code addClass} would add all the other parts too. */
    static <A extends Archive<A>> A with(A archive, String folder, Class<?>... parts) {
        for (Class<?> part : parts) {
            for (Class<?> type : List.of(Starts.class, Starts.Completing.class, part)) {
                archive.add(new ClassAsset(type), folder + type.getName().replace('.', '/') + ".class");
            }
        }
        return archive;
    }

    /** Deploys twice: first the migration fails, and then it succeeds. */
    public void assertOnlyASuccessfulStartTakesJobs(Runnable deploy) {
        broker.http().delete("/api/v1/schedules/" + Starts.SCHEDULE);
        String job = Broker.unique("job");
        broker.push(Starts.QUEUE, job, job, "good");

        hold(0, job, () -> assertThrows(Throwable.class, deploy::run));
        await().untilAsserted(() -> assertEquals(0, handlers()));
        assertUntouched(job);

        hold(1, job, deploy);
        await().until(() -> isDone(job));
        await().untilAsserted(() -> assertEquals(1, handlers()));
    }

    private void hold(int divisor, String job, Runnable deploy) {
        database.execute("drop table if exists public.start_migration; create table public.start_migration (divisor int primary key);"
            + " insert into public.start_migration values (" + divisor + ")");
        SqlSession holder = SqlSession.open(database).run("lock table public.start_migration");
        CompletableFuture<Void> meanwhile = CompletableFuture.runAsync(() -> {
            try (holder) {
                await().atMost(Duration.ofMinutes(1)).until(() -> database.number(HELD) > 0);
                assertUntouched(job);
            }
        });
        assertAll(deploy::run, meanwhile::join);
    }

    private void assertUntouched(String job) {
        assertEquals(List.of(false, false), List.of(isDone(job), hasSchedule()), "whether the job is done, and the schedule exists");
    }

    private boolean isDone(String job) {
        return Long.valueOf(1).equals(broker.position("__QUEUE_MODE__", Starts.QUEUE, job));
    }

    boolean hasSchedule() {
        return broker.http().get("/api/v1/schedules/" + Starts.SCHEDULE).status() == 200;
    }

    private long handlers() {
        return broker.http().get("/api/v1/workers").json().findValuesAsText("handler").stream()
            .filter(name -> name.startsWith(Starts.class.getName())).count();
    }
}

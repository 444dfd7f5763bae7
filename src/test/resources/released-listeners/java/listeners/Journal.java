package listeners;

import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Tells the test what becomes of the jobs. A job is named after its listener, and ends with the place where it hangs. */
@Component
class Journal {
    private static final Set<String> HAVE_HUNG = ConcurrentHashMap.newKeySet();

    private final JdbcTemplate jdbc;

    Journal(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Writes a row in the current transaction. */
    void write(String job, Object text) {
        jdbc.update("insert into listener_row (job, text) values (?, ?)", job, text.toString());
    }

    static void say(String job, String event) {
        System.out.println("job " + job + ": " + event);
    }

    /** Reports the end of a call, whatever it is. */
    static void call(String job, Callable<?> work) throws Exception {
        try {
            work.call();
        } finally {
            say(job, "ended");
        }
    }

    /** Hangs the first time for each job. */
    void callSlowService(String job) throws InterruptedException {
        if (job.endsWith("-sleep") && HAVE_HUNG.add(job)) {
            say(job, "hangs");
            new CountDownLatch(1).await();
        } else if (job.endsWith("-sql") && HAVE_HUNG.add(job)) {
            jdbc.execute("select pg_sleep(300) -- " + job);
        }
    }
}

package dev.lockstep.model;

import dev.lockstep.model.books.Bookkeepers;
import dev.lockstep.model.books.Books;
import dev.lockstep.spring.LockstepListener;
import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

/** The listeners of a {@link BooksHistory}. */
class SpringBooks {
    static final String NODE = "spring";

    @Autowired
    private JdbcTemplate sql;

    @LockstepListener(id = "LISTENER", queue = "LISTENER", concurrency = "2", leaseSeconds = "300",
        timeout = Bookkeepers.TIMEOUT_SECONDS + "s", retryDelay = "20ms", maxRetryDelay = "200ms")
    public void one(String job) {
        book(job);
        sql.update("update public.account set balance = balance - 1 where id = ?", Books.account(job.split(" ")[0], NODE));
    }

    @LockstepListener(id = "LIST_LISTENER", queue = "LIST_LISTENER", messagesPerTransaction = "3", leaseSeconds = "300",
        timeout = Bookkeepers.TIMEOUT_SECONDS + "s", retryDelay = "20ms", maxRetryDelay = "200ms")
    public void lists(List<String> jobs) {
        jobs.forEach(this::book);
    }

    private void book(String job) {
        sql.update(Books.BOOK.replace("?1", "?"), job, job);
    }
}

package dev.lockstep.model.books;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** The work of all jobs. The text of a job is {@code <queue>/<partition> <number>}, and its first part is called its line. */
@ApplicationScoped
public class Books {
    public static final String PATH = "/books/";
    public static final String TABLES = """
        create table public.booking (line text, number int, place bigserial);
        create table public.account (id text primary key, balance int)""";
    public static final String BOOK = "insert into public.booking select split_part(?1, ' ', 1), cast(split_part(?1, ' ', 2) as int)";

    @PersistenceContext
    private EntityManager entities;

    /** Each node has its own account for a line, because it cannot know what another has cached. */
    public static String account(String line, Object node) {
        return line + "@" + node;
    }

    public void book(String job) {
        entities.createNativeQuery(BOOK).setParameter(1, job).setHint("org.hibernate.query.native.spaces", "booking").executeUpdate();
    }

    /** Only for ordered partitions, whose jobs do not run concurrently. */
    public void bookAndDebit(String job) {
        book(job);
        entities.find(Account.class, account(job.split(" ")[0], System.getenv("LOCKSTEP_PORT"))).balance--;
    }

    @Transactional
    public int balance(String account) {
        return entities.find(Account.class, account).balance;
    }

    public boolean isCached(String account) {
        return entities.getEntityManagerFactory().getCache().contains(Account.class, account);
    }
}

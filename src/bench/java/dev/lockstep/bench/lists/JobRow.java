package dev.lockstep.bench.lists;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** The row of a job that uses JPA. Each queue has a table of its name, and so an entity. */
@NullMarked
@MappedSuperclass
public abstract class JobRow {
    @Id
    private String job = "";

    public static JobRow of(String queue, String job) {
        JobRow row = switch (queue) {
            case "jobs_jpa" -> new OfHandler();
            case "jobs_jpa_16" -> new OfListHandler();
            case "jobs_spring_jpa" -> new OfListener();
            case "jobs_spring_jpa_16" -> new OfListListener();
            default -> throw new IllegalArgumentException(queue);
        };
        row.job = job;
        return row;
    }

    @Entity(name = "OfHandler")
    @Table(name = "jobs_jpa")
    public static class OfHandler extends JobRow {
    }

    @Entity(name = "OfListHandler")
    @Table(name = "jobs_jpa_16")
    public static class OfListHandler extends JobRow {
    }

    @Entity(name = "OfListener")
    @Table(name = "jobs_spring_jpa")
    public static class OfListener extends JobRow {
    }

    @Entity(name = "OfListListener")
    @Table(name = "jobs_spring_jpa_16")
    public static class OfListListener extends JobRow {
    }
}

package dev.lockstep.documents.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Stands for a file store and a search engine. It writes a row for each call, which a test can hold up. */
@ApplicationScoped
public class OutsideWork {
    @Inject
    private Sql sql;

    public void writePage(String export, int page) {
        index(export, page);
    }

    public String link(String export) {
        return "/files/" + export;
    }

    public void index(String product, Object name) {
        sql.update("insert into public.outside_work (subject, work) values (?, ?)", product, name.toString());
    }
}

package dev.lockstep.spring;

import dev.lockstep.documents.JobRecipes;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueDefinition;
import java.io.IOException;
import java.sql.SQLException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The examples of docs/recipes.md for Spring. */
class SpringRecipesIT extends OnSharedServer {
    record OutsideWork(JdbcTemplate jdbc) {
        void writePage(String export, int page) {
            index(export, page);
        }

        String link(String export) {
            return "/files/" + export;
        }

        void index(String product, Object name) {
            jdbc.update("insert into outside_work (subject, work) values (?, ?)", product, name.toString());
        }
    }

    @QueueDefinition(name = "customer-exports", options = "ordered=false")
    static class Exports {
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private OutsideWork files;

        record Export(String id, int pages) {
        }

        @Transactional
        public void start(Export export) {
            jdbc.update("insert into export (id) values (?)", export.id());
            lockstep.push("customer-exports", export, push -> push.transactionId(export.id()));
        }

        @LockstepListener(queue = "customer-exports", mode = Mode.REGULAR, leaseSeconds = "15")
        public void run(Export export) {
            for (int page = 0; page < export.pages(); page++) {
                if (jdbc.update("update export set done = ? where id = ? and state = 'open'", page, export.id()) == 0) {
                    return; // cancelled, or finished by an earlier attempt
                }
                files.writePage(export.id(), page);
            }
            jdbc.update("update export set state = 'finished', done = ?, result = ? where id = ? and state = 'open'",
                export.pages(), files.link(export.id()), export.id());
        }

        public boolean cancel(String id) {
            return jdbc.update("update export set state = 'cancelled' where id = ? and state = 'open'", id) == 1;
        }
    }

    @QueueDefinition(name = "reindex", options = {"retentionEnabled=true", "completedRetentionSeconds=3600"})
    static class Products {
        @Autowired
        private JdbcTemplate jdbc;
        @Autowired
        private LockstepTemplate lockstep;
        @Autowired
        private OutsideWork search;

        @Transactional
        public void rename(String id, String name) {
            jdbc.update("update product set name = ?, version = version + 1 where id = ?", name, id);
            lockstep.push("reindex", id, push -> push.partition(id));
        }

        @LockstepListener(queue = "reindex", mode = Mode.REGULAR, concurrency = "4", leaseSeconds = "15")
        public void reindex(String id) {
            for (var product : jdbc.queryForList("select name, version from product where id = ? and indexed < version", id)) {
                search.index(id, product.get("name"));
                jdbc.update("update product set indexed = ? where id = ?", product.get("version"), id);
            }
        }
    }

    @SpringTest
    void anExportCanBeFollowedAndCancelledAndAProductIsIndexedAfterItsLastChange() throws IOException, SQLException {
        try (JobRecipes recipes = new JobRecipes();
             ConfigurableApplicationContext context = new Application().start(OutsideWork.class, Exports.class, Products.class)) {
            Exports exports = context.getBean(Exports.class);
            recipes.checkExports((id, pages) -> exports.start(new Exports.Export(id, pages)), exports::cancel);
            recipes.checkUniqueJobs(context.getBean(Products.class)::rename);
        }
    }
}

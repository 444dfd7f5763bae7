package dev.lockstep.platform.cell;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PollJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Changes which cell a tenant is in. */
@NullMarked
@ApplicationScoped
public class Assignments {
    @Inject
    private TenantCellRepository repository;
    @Inject
    private PollJob poll;
    @Inject
    private Transactions transactions;
    @Inject
    private Event<TenantMoved> moves;

    /** This server obeys at once, the others within a second. For the first cell no assignment is stored. */
    public void assign(UUID tenant, Cell cell) {
        Cell.first().run(() -> {
            transactions.call(() -> {
                repository.lock(tenant).filter(former -> !former.equals(cell))
                    .ifPresent(former -> moves.fire(new TenantMoved(tenant, former, cell)));
                repository.write(tenant, cell);
                return cell;
            });
            poll.refresh();
        });
    }
}

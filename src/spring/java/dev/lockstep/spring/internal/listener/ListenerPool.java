package dev.lockstep.spring.internal.listener;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.internal.listener.PoolDivision.Demand;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;

/** The application's connection pool, as its listeners of both kinds use it. It applies the {@link PoolDivision} whenever some start. */
@NullMarked
public final class ListenerPool {
    private static final Log LOG = LogFactory.getLog(LockstepListener.class);

    private final ListenerTurns turns = new ListenerTurns();
    private final DatabaseChecks checks = new DatabaseChecks();
    private final DataSourcePoolMetadataProvider pools;
    private final Supplier<DataSource> database;
    private final Set<String> logged = new HashSet<>();
    private List<Demand> ofListeners = List.of();
    private List<Demand> ofContainers = List.of();

    public ListenerPool(BeanFactory beans, Supplier<DataSource> database) {
        this.pools = new CompositeDataSourcePoolMetadataProvider(
            beans.getBeanProvider(DataSourcePoolMetadataProvider.class).orderedStream().toList());
        this.database = database;
    }

    public ListenerTurns turns() {
        return turns;
    }

    public DatabaseChecks checks() {
        return checks;
    }

    /** Makes room for these {@link LockstepListener}s, in place of the earlier ones. Throws if the pool is too small for them alone. */
    public synchronized void admitListeners(List<Demand> demands) {
        divisionFor(demands).flatMap(PoolDivision::shortfall).ifPresent(shortfall -> {
            throw new IllegalStateException("the " + shortfall);
        });
        ofListeners = demands;
    }

    /** The same for JMS listeners, which are never refused. */
    public synchronized void admitContainers(List<Demand> demands) {
        ofContainers = demands;
    }

    /** Call this before the admitted listeners start. The limit also holds if they seem to fit: not every container tells its size. */
    public synchronized void divide() {
        divisionFor(Stream.concat(ofListeners.stream(), ofContainers.stream()).toList()).ifPresent(division -> {
            turns.setLimit(division.turns(), division.mostKept());
            division.shortfall().filter(logged::add).ifPresent(shortfall -> LOG.warn("The " + shortfall));
            String sharing = (division.sharers() == 1 ? "The calls of one listener" : division.sharers() + " listeners") + " take turns on "
                + division.turns() + " of the pool's " + division.size() + " connections";
            if (division.needsTurns() && logged.add(sharing)) {
                LOG.info(sharing);
            }
        });
    }

    /** Empty if the pool is unknown, or has no limit. An application without demands needs no data source. */
    private Optional<PoolDivision> divisionFor(List<Demand> demands) {
        return Optional.ofNullable(demands.isEmpty() ? null : pools.getDataSourcePoolMetadata(database.get()))
            .map(DataSourcePoolMetadata::getMax).filter(size -> size > 0).map(size -> new PoolDivision(size, demands));
    }
}

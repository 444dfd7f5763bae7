package dev.lockstep.host;

import dev.lockstep.install.Jndi;
import dev.lockstep.install.SearchPathRule;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jboss.as.jpa.config.PersistenceUnitMetadataHolder;
import org.jboss.as.server.deployment.Attachments;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jipijapa.plugin.spi.PersistenceUnitMetadata;
import org.jspecify.annotations.NullMarked;

/**
 * Fails an application's persistence unit if its entities could get Lockstep's tables. A data source has many names, some of which only the
 * application knows. So the check waits until the JPA provider asks the unit for the data source itself.
 */
@NullMarked
final class GuardedUnits implements DeploymentUnitProcessor {
    private final String schemas;

    GuardedUnits(String schemas) {
        this.schemas = schemas;
    }

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        DeploymentUnit application = phase.getDeploymentUnit();
        Stream.concat(Stream.of(application.getAttachment(Attachments.DEPLOYMENT_ROOT)),
                application.getAttachmentList(Attachments.RESOURCE_ROOTS).stream())
            .map(root -> root.getAttachment(PersistenceUnitMetadataHolder.PERSISTENCE_UNITS)).filter(Objects::nonNull)
            .forEach(units -> units.getPersistenceUnits().replaceAll(unit -> isLocksteps(unit, application) ? unit : guarded(unit)));
    }

    private static boolean isLocksteps(PersistenceUnitMetadata unit, DeploymentUnit application) {
        return "lockstep".equals(unit.getPersistenceUnitName())
            && Owner.of(application.getAttachment(Attachments.MODULE).getClassLoader()) == Owner.LOCKSTEP;
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private PersistenceUnitMetadata guarded(PersistenceUnitMetadata unit) {
        AtomicBoolean isSafe = new AtomicBoolean();
        InvocationHandler guard = (proxy, method, arguments) -> {
            try {
                Object result = method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(unit, arguments);
                if (result instanceof DataSource source && !isSafe.get() && isLocksteps(source)) {
                    requireSafePath(source);
                    isSafe.set(true);
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        Class<PersistenceUnitMetadata> type = PersistenceUnitMetadata.class;
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, guard));
    }

    @SuppressWarnings("BanJNDI") // the name is a constant
    private static boolean isLocksteps(DataSource source) throws NamingException {
        try {
            return source.equals(InitialContext.doLookup(Jndi.DATA_SOURCE));
        } catch (NameNotFoundException notStartedYet) {
            return false;
        }
    }

    private void requireSafePath(DataSource source) {
        try (Connection connection = source.getConnection()) {
            SearchPathRule.fault(connection, schemas).ifPresent(fault -> {
                throw new IllegalStateException(fault);
            });
        } catch (SQLException e) {
            throw new IllegalStateException("A persistence unit on Lockstep's data source starts only once its search path is checked."
                + " Deploy the application again when the database answers", e);
        }
    }
}

package dev.lockstep.consumer;

import dev.lockstep.consumer.server.ContractBean;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.testing.StockWildFly;
import dev.lockstep.testing.TestDatabase;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.asset.StringAsset;

/** Message-driven beans with one session each. */
public final class BeanDriver extends DeployedDriver implements AutoCloseable {
    private static final String BEANS = """
        <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans>%s</enterprise-beans></ejb-jar>""";
    private static final String BEAN = """
        <message-driven>
          <ejb-name>%s</ejb-name><ejb-class>%s</ejb-class><messaging-type>jakarta.jms.MessageListener</messaging-type>
          <transaction-type>%s</transaction-type><activation-config>%s</activation-config>
        </message-driven>""";
    private static final String PROPERTY = """
        <activation-config-property>
          <activation-config-property-name>%s</activation-config-property-name>
          <activation-config-property-value>%s</activation-config-property-value>
        </activation-config-property>""";

    private final StockWildFly wildFly;

    /** Deploys the beans, and stops their delivery. */
    public BeanDriver(StockWildFly wildFly) {
        super("bean", wildFly.applications());
        this.wildFly = wildFly;
        String beans = BEANS.formatted(variants().stream().map(this::declaration).collect(Collectors.joining()));
        wildFly.deploy(archive().addClass(ContractBean.class).addAsWebInfResource(new StringAsset(beans), "ejb-jar.xml"));
        variants().forEach(variant -> manage("stop-delivery", variant));
    }

    @Override
    String name(Variant variant) {
        return super.name(variant) + (variant.has(Trait.UNUSED_LIST_OPTION) ? "-option" : "");
    }

    private String declaration(Variant variant) {
        String properties = Map.of("destination", name(variant), "maxSession", 1, "redeliveryDelay", FIRST_DELAY.toMillis(),
                "maxRedeliveryDelay", MAX_DELAY.toMillis(), "messagesPerTransaction", variant.messagesPerTransaction())
            .entrySet().stream().map(one -> PROPERTY.formatted(one.getKey(), one.getValue())).collect(Collectors.joining());
        String transactions = variant.has(Trait.TRANSACTIONAL) ? "Container" : "Bean";
        return BEAN.formatted(name(variant), ContractBean.class.getName(), transactions, properties);
    }

    @Override
    public List<Variant> variants() {
        Variant plain = IN_TRANSACTION.with(Trait.FIFO);
        Variant quick = plain.with(Trait.PREFETCH, Trait.UNUSED_LIST_OPTION);
        return List.of(Variant.of(Trait.FIFO, Trait.PREFETCH), plain.with(Trait.JPA), quick, quick.with(Trait.JPA),
            quick.with(Trait.ORDERED));
    }

    @Override
    public AutoCloseable start(Variant variant, Settings settings) {
        manage("start-delivery", variant);
        return () -> manage("stop-delivery", variant);
    }

    /** WildFly runs one management operation at a time. */
    @Override
    public boolean stopsInTurn() {
        return true;
    }

    private void manage(String operation, Variant variant) {
        wildFly.execute(operation, request -> { }, "deployment", WAR, "subsystem", "ejb3", "message-driven-bean", name(variant));
    }

    @Override
    public URI server() {
        return URI.create("http://localhost:" + wildFly.server().httpPort());
    }

    @Override
    public TestDatabase database() {
        return wildFly.server().database();
    }

    @Override
    public void close() {
        wildFly.undeploy(WAR);
    }
}

package dev.lockstep.bench;

import dev.lockstep.bench.ways.EmptyBean;
import dev.lockstep.testing.BeanDeployment;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Declares message-driven beans that do nothing. Each is named after its queue. */
@NullMarked
final class Beans {
    private static final String BEAN = """
        <message-driven><ejb-name>%s</ejb-name><ejb-class>%s</ejb-class><transaction-type>%s</transaction-type>
        <activation-config>%s</activation-config></message-driven>""";
    private static final String PROPERTY = """
        <activation-config-property><activation-config-property-name>%s</activation-config-property-name>
        <activation-config-property-value>%s</activation-config-property-value></activation-config-property>""";

    enum Acks { AUTO, DUPS_OK, IN_TRANSACTION }

    record Bean(String queue, int threads, Acks acks) {
    }

    private Beans() {
    }

    static BeanDeployment addedTo(WebArchive application, List<Bean> beans) {
        String descriptor = beans.stream().map(Beans::xml).collect(Collectors.joining("",
            "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'><enterprise-beans>", "</enterprise-beans></ejb-jar>"));
        return new BeanDeployment(application.addClass(EmptyBean.class).addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml")
            .addAsWebInfResource(new File("docs/quickstart/src/main/webapp/WEB-INF/jboss-all.xml")));
    }

    private static String xml(Bean bean) {
        String properties = PROPERTY.formatted("destination", bean.queue()) + PROPERTY.formatted("maxSession", bean.threads())
            + (bean.acks() == Acks.DUPS_OK ? PROPERTY.formatted("acknowledgeMode", "Dups-ok-acknowledge") : "");
        String transactions = bean.acks() == Acks.IN_TRANSACTION ? "Container" : "Bean";
        return BEAN.formatted(bean.queue(), EmptyBean.class.getName(), transactions, properties);
    }
}

package dev.lockstep.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.install.Application.Content;
import dev.lockstep.install.Application.Definition;
import dev.lockstep.jms.team.TeamBean;
import dev.lockstep.jms.wildfly.DefinitionOptions;
import jakarta.annotation.Resource;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ClassAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ExplodedExporter;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContentReaderTest {
    record Parcel() implements Serializable {
    }

    private static final String UNITS = "WEB-INF/classes/META-INF/persistence.xml";

    private final WebArchive war = ShrinkWrap.create(WebArchive.class, "shop.war");

    @TempDir
    private Path folder;

    @JMSConnectionFactoryDefinition(name = "java:app/one", password = "secret", properties = "ha = true")
    @JMSConnectionFactoryDefinition(name = "java:app/two", resourceAdapter = "activemq-ra")
    static class Sender {
        @Resource(name = "jdbc/mapped")
        DataSource mapped;

        @Resource
        DataSource usual;

        void send(JMSProducer producer) {
            producer.send(null, BigDecimal.ONE);
        }

        boolean drops(Message message) throws JMSException {
            return message.getJMSRedelivered();
        }
    }

    @Test
    void readsAJarInAWarInAnEar() throws IOException {
        Path ear = folder.resolve("shop.ear");
        ShrinkWrap.create(EnterpriseArchive.class).addAsModule(war.addAsLibrary(ShrinkWrap.create(JavaArchive.class, "own.jar")
            .addClass(TeamBean.class))).as(ZipExporter.class).exportTo(ear.toFile());

        Content content = ContentReader.read(ear, Map.of());

        assertTrue(content.usesJms());
        assertFalse(content.usesObjectMessages());
        assertFalse(content.readsRedelivered());
        assertEquals(Set.of("java:/jdbc/team"), content.dataSources());
        assertEquals(Set.of("java:/jdbc/team", "java:/jms/queue/orders"), content.names());
    }

    @Test
    void tellsTheConnectorInsideTheServerFromOthers() throws IOException {
        String factory = "<jms-connection-factory><property><name>connectors</name><value>%s</value></property></jms-connection-factory>";
        add("WEB-INF/web.xml", "<web-app>" + factory.formatted("in-vm") + factory.formatted("far") + "</web-app>");

        assertEquals(List.of(Set.of(), Set.of("connectors")),
            read(Map.of()).definitions().stream().map(one -> DefinitionOptions.unsupported(one.options(), true)).toList());
    }

    @Test
    void readsAnnotationsAndWhatDescriptorsMapThemTo() throws IOException {
        war.add(new ClassAsset(Sender.class), "WEB-INF/classes/shop/Sender.class");
        add("WEB-INF/jboss-web.xml", "<jboss-web><resource-ref><res-ref-name>jdbc/mapped</res-ref-name><jndi-name>java:/real</jndi-name>"
            + "</resource-ref></jboss-web>");

        Content content = read(Map.of());

        assertEquals(Set.of("java:/real", Jndi.DEFAULT_DATA_SOURCE), content.dataSources());
        assertEquals(List.of(new Definition("java:app/one", true, "", Set.of("ha", "password")),
            new Definition("java:app/two", true, "activemq-ra", Set.of())), content.definitions());
        assertTrue(content.usesObjectMessages());
        assertTrue(content.readsRedelivered());
        war.add(new ClassAsset(Parcel.class), "WEB-INF/classes/shop/Parcel.class");
        assertEquals(Set.of(Parcel.class.getPackageName()), read(Map.of()).packages());
    }

    @Test
    void readsDescriptorsButNoCommentsOrDeclarations() throws IOException {
        add(UNITS, """
            <persistence xmlns="urn:any"><persistence-unit><jta-data-source> jdbc/shop </jta-data-source><!-- java:/old -->
            </persistence-unit><persistence-unit transaction-type="RESOURCE_LOCAL"/></persistence>""");
        add("WEB-INF/web.xml", """
            <!DOCTYPE web-app SYSTEM "missing.dtd"><web-app><data-source><name>java:app/unused</name></data-source>
            <jms-destination><name>java:app/q</name><property><name>selector</name></property></jms-destination></web-app>""");
        add("WEB-INF/jboss-ejb3.xml", """
            <a xmlns:r="urn:r"><r:resource-adapter-binding><ejb-name>*</ejb-name><r:resource-adapter-name>mq</r:resource-adapter-name>
            </r:resource-adapter-binding></a>""");
        add("WEB-INF/beans.xml", "");

        assertEquals(new Content(false, false, false, Set.of("java:/jdbc/shop"), Set.of("java:/jdbc/shop", "java:app/q"),
            Map.of("*", "mq"), List.of(new Definition("java:app/q", false, "", Set.of("selector"))), Set.of(), Set.of()), read(Map.of()));
    }

    @Test
    void takesAnOverlayInThePlaceOfAFile() throws IOException {
        add(UNITS, "<persistence><persistence-unit/></persistence>");
        Path overlay = Files.writeString(folder.resolve("content"),
            "<persistence-unit><jta-data-source>x</jta-data-source></persistence-unit>");

        assertEquals(Set.of("java:/x"), read(Map.of(UNITS, overlay)).dataSources());
    }

    @Test
    void passesOverFrameworks() throws IOException {
        war.add(new ClassAsset(Sender.class), "WEB-INF/classes/org/springframework/Sender.class");

        assertEquals(Content.NONE, read(Map.of()));
    }

    @Test
    void tellsTheApplicationsOwnJarFromALibrary() throws IOException {
        war.addClass(TeamBean.class).addAsLibraries(jar("model.jar", Parcel.class), jar("jackson.jar", ObjectMapper.class));

        Content content = read(Map.of());

        assertEquals(Set.of(Parcel.class.getPackageName(), ObjectMapper.class.getPackageName()), content.packages());
        assertEquals(Set.of(Parcel.class.getPackageName()), content.ownPackages());
    }

    @Test
    void takesTheJarThatUsesMessagesForTheApplicationsIfAllClassesAreInJars() throws IOException {
        war.addAsLibraries(jar("beans.jar", TeamBean.class), jar("model.jar", Parcel.class), jar("jackson.jar", ObjectMapper.class));

        assertEquals(Set.of(Parcel.class.getPackageName()), read(Map.of()).ownPackages());
    }

    @Test
    void failsOnWhatIsNoArchive() throws IOException {
        Path broken = Files.writeString(folder.resolve("broken.jar"), "text");

        assertThrows(IOException.class, () -> ContentReader.read(broken, Map.of()));
    }

    private static JavaArchive jar(String name, Class<?> type) {
        return ShrinkWrap.create(JavaArchive.class, name).add(new ClassAsset(type), type.getName().replace('.', '/') + ".class");
    }

    private void add(String path, String text) {
        war.add(new StringAsset(text), path);
    }

    private Content read(Map<String, Path> overlays) throws IOException {
        return ContentReader.read(war.as(ExplodedExporter.class).exportExploded(folder.toFile()).toPath(), overlays);
    }
}

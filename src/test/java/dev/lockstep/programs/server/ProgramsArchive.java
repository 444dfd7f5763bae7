package dev.lockstep.programs.server;

import dev.lockstep.programs.server.app.Row;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Maven;
import dev.lockstep.worker.BesideArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The application that runs programs. It brings the JPA provider that the server lacks. */
final class ProgramsArchive {
    static final boolean ON_PAYARA = "payara".equals(System.getProperty("test.server"));
    private static final String ECLIPSELINK = "4.0.8";
    private static final String UNITS = """
        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
          <persistence-unit name="hibernate">
            <provider>org.hibernate.jpa.HibernatePersistenceProvider</provider><jta-data-source>jdbc/lockstep</jta-data-source>
            <class>%1$s</class><exclude-unlisted-classes/>
            <properties><property name="jboss.as.jpa.classtransformer" value="false"/></properties>
          </persistence-unit>
          <persistence-unit name="eclipselink">
            <provider>org.eclipse.persistence.jpa.PersistenceProvider</provider><jta-data-source>jdbc/lockstep</jta-data-source>
            <class>%1$s</class><exclude-unlisted-classes/>
            <properties><property name="eclipselink.weaving" value="false"/>%2$s</properties>
          </persistence-unit>
        </persistence>""";
    private static final String IN_WILDFLY = """
        <property name="jboss.as.jpa.providerModule" value="application"/><property name="eclipselink.target-server" value="JBoss"/>""";

    private ProgramsArchive() {
    }

    static WebArchive create() throws IOException, InterruptedException {
        WebArchive war = BesideArchive.named("programs.war").addPackage(Row.class.getPackage())
            .addAsResource(new StringAsset(UNITS.formatted(Row.class.getName(), ON_PAYARA ? "" : IN_WILDFLY)), "META-INF/persistence.xml");
        if (ON_PAYARA) {
            return war.merge(LockstepArchive.plain(),
                Filters.include(".*/(hibernate|byte-buddy|antlr4|classmate|jandex|jboss-logging)[^/]*"));
        }
        Path folder = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "eclipselink"));
        return war.addAsLibrary(Maven.fetch(folder, "org.eclipse.persistence", "eclipselink", ECLIPSELINK, "jar").toFile());
    }
}

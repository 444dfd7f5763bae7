package dev.lockstep.host;

import dev.lockstep.host.app.Api;
import dev.lockstep.host.app.Clerk;
import dev.lockstep.host.app.ClosedDatabase;
import dev.lockstep.host.app.Failures;
import dev.lockstep.host.app.HeaderModule;
import dev.lockstep.host.app.Inbox;
import dev.lockstep.host.app.KeyMechanism;
import dev.lockstep.host.app.Office;
import dev.lockstep.host.app.QuietStreams;
import dev.lockstep.host.app.Servlets;
import dev.lockstep.host.app.Soap;
import dev.lockstep.host.app.TokenApi;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.NullMarked;

/** Ordinary web applications, which know nothing of Lockstep. */
@NullMarked
public final class WebApplications {
    private WebApplications() {}

    /** Those that {@link StockComparison} calls. */
    public static List<WebArchive> compared() {
        return List.of(shop(), guarded(), tokens(), office(), books());
    }

    /** Those of them that are for Payara, too. */
    public static List<WebArchive> portable() {
        return List.of(shop(), guarded(), office());
    }

    static WebArchive shop() {
        return page("shop", "welcome").addClasses(Servlets.class, Api.class, QuietStreams.class)
            .addClasses(Failures.class, Clerk.class, ClosedDatabase.class)
            .addAsWebInfResource("web-applications/undertow-handlers.conf", "undertow-handlers.conf")
            .setWebXML("web-applications/web.xml").add(new StringAsset("prices"), "price list.txt")
            .add(new StringAsset("<jsp:include page='/echo'><jsp:param name='p' value='a&b ${param.q}'/></jsp:include>"), "page.jsp")
            .addAsResource(new StringAsset("""
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0"><persistence-unit name="shop"/></persistence>"""),
                "META-INF/persistence.xml");
    }

    static WebArchive guarded() {
        return war("guarded").addClasses(Api.class, KeyMechanism.class);
    }

    /** One with a login that was possible before the archive had Jakarta Security. It contains that API, but does not use it. */
    public static WebArchive module() {
        return war("module").addClass(HeaderModule.class).addAsLibraries(ofServer("jakarta\\.security\\.enterprise-api"));
    }

    static WebArchive tokens() {
        return war("tokens").addClass(TokenApi.class)
            .addAsResource(new StringAsset("mp.jwt.verify.issuer=office"), "META-INF/microprofile-config.properties");
    }

    static WebArchive office() {
        return war("office").addClass(Office.class).add(new StringAsset("<p>#{param.q} #{office.mailHost}</p>"), "page.xhtml")
            .add(new StringAsset("<faces-config xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'/>"), "WEB-INF/faces-config.xml");
    }

    private static WebArchive books() {
        return page("books", "books")
            .add(new StringAsset("<jboss-web><context-root>/b&#252;cher</context-root></jboss-web>"), "WEB-INF/jboss-web.xml");
    }

    /** One that chooses Lockstep's HTTP server, where that is not the default. */
    public static WebArchive guest() {
        return war("guest").addClasses(Servlets.class, Api.class).setWebXML("web-applications/web.xml")
            .add(new StringAsset("<jboss-web><server-instance>lockstep</server-instance><virtual-host>lockstep</virtual-host></jboss-web>"),
                "WEB-INF/jboss-web.xml");
    }

    /** Those that a server of Lockstep may have to warn of. */
    public static List<WebArchive> demanding() {
        return List.of(page("ROOT", "home"), war("soap").addClass(Soap.class),
            war("batch").addAsResource(new StringAsset("<job id='night'/>"), "META-INF/batch-jobs/night.xml"),
            war("elsewhere").add(new StringAsset(
                "<jboss-web><server-instance>default-server</server-instance><virtual-host>default-host</virtual-host></jboss-web>"),
                "WEB-INF/jboss-web.xml"));
    }

    /** Those that contain libraries which the server has too. */
    public static List<WebArchive> bundling() {
        return List.of(withSoteria(war("own-security").merge(guarded())),
            war("own-apis").merge(guarded()).addAsLibraries(ofServer("jakarta\\.security\\.enterprise-api")),
            war("own-tokens").merge(tokens()).addAsLibraries(ofServer("microprofile-jwt-auth-api")));
    }

    static WebArchive withSoteria(WebArchive application) {
        return application.addAsLibraries(ofServer("jakarta\\.security\\.enterprise|nimbus-jose-jwt"));
    }

    public static File[] ofServer(String names) {
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("test.server.home"), "modules"))) {
            return files.map(Path::toFile).filter(file -> file.getName().matches("(" + names + ")-.*\\.jar")).toArray(File[]::new);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One that cannot even be deployed there. */
    public static WebArchive failing() {
        return war("inbox").addClass(Inbox.class).setWebXML(new StringAsset("""
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
              <login-config><auth-method>OIDC</auth-method></login-config>
            </web-app>"""));
    }

    /** Writes an application into a folder, and returns its file. */
    public static Path write(WebArchive application, Path folder) {
        Path file = folder.resolve(application.getName());
        application.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    static WebArchive page(String name, String text) {
        return war(name).add(new StringAsset(text), "index.html");
    }

    static WebArchive war(String name) {
        return ShrinkWrap.create(WebArchive.class, name + ".war");
    }
}

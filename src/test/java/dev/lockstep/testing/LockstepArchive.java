package dev.lockstep.testing;

import java.io.File;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.hamcrest.Matcher;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The application as it was built, for an Arquillian deployment. */
public final class LockstepArchive {
    private static final String TESTS = ".*IT(\\$.*)?\\.class";
    private static final String JOB_CONTROL = "dev.lockstep.platform.job.JobControlServlet";
    private static final WebArchive COMMON = common();

    private LockstepArchive() {}

    /** Contains all tests and their tools, so that {@link TestServer} can keep one deployment for all test classes. */
    private static WebArchive common() {
        return application(built()).addPackages(true, path -> path.get().matches(TESTS), "dev.lockstep")
            .addPackage(LockstepArchive.class.getPackage()).addClass("dev.lockstep.model.InsideServer")
            .addClass("dev.lockstep.model.CrowdedSender").addClass("dev.lockstep.model.ListPuppet")
            .addClass("dev.lockstep.ready.HeldRefills").addClass(JOB_CONTROL)
            .addClass("dev.lockstep.intake.QuietServlet").addClass("dev.lockstep.worker.BusyHandlers")
            .addClass("dev.lockstep.platform.contention.SlowDispatches").addClass("dev.lockstep.timer.AsyncWork");
    }

    static Path built() {
        return Path.of(System.getProperty("test.war"));
    }

    private static WebArchive application(Path war) {
        return ShrinkWrap.createFromZipFile(WebArchive.class, war.toFile())
            .addAsLibraries(jarOf(Awaitility.class), jarOf(Matcher.class));
    }

    /**
     * The WAR with the classes of all integration tests, the package of this class and Awaitility.
     *
     * @param classes further classes that a test needs inside the server; such a test gets its own deployment
     */
    public static WebArchive with(Class<?>... classes) {
        return ((WebArchive) COMMON.shallowCopy()).addClasses(classes);
    }

    /** The same with the scripted handlers. Other tests do without them, because they count workers or need the pool for their own. */
    public static WebArchive withHandlers() {
        return with().addPackage("dev.lockstep.worker.scripted");
    }

    /** The WAR as users get it. A deployment that earlier tests have left may contain Arquillian, which applications would see. */
    public static WebArchive plain() {
        return ShrinkWrap.createFromZipFile(WebArchive.class, built().toFile());
    }

    /** The application with a package added to its WAR as a JAR file. */
    public static Path fileWith(String packageName) {
        return fileWith(built(), packageName);
    }

    /** The same with the WAR of another build, and maybe further packages. */
    public static Path fileWith(Path war, String packageName, String... more) {
        return export(application(war).addPackage(packageName).addPackages(false, more), packageName);
    }

    /** The application with these packages, and with the servlet that {@link BackgroundJobs} calls. */
    public static Path fileWithJobControl(String... packages) {
        return export(application(built()).addClass(JOB_CONTROL).addPackages(false, packages), "job-control");
    }

    private static Path export(WebArchive war, String name) {
        Path file = Path.of(System.getProperty("test.build.directory"), "archives", name + ".war");
        file.getParent().toFile().mkdirs();
        war.as(ZipExporter.class).exportTo(file.toFile(), true);
        return file;
    }

    private static File jarOf(Class<?> type) {
        return new File(type.getProtectionDomain().getCodeSource().getLocation().getPath());
    }
}

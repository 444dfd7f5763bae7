package dev.lockstep.run;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Chooses the options that bring the server's JVM up to speed sooner. docs/scaling.md says what each one does. */
@NullMarked
public final class JvmTuning {
    static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";
    static final List<String> OPTIONS = List.of(HUGE_PAGES, "-XX:InlineSmallCode=1000", "-XX:InitiatingHeapOccupancyPercent=65");

    /** A file may hold any option, and another kind of JVM may lack ours. */
    private static final Pattern UNKNOWN_SETUP =
        Pattern.compile("@.+|-XX:(Flags|VMOptionsFile)=.*|-(client|minimal|zero|dcevm|XXaltjvm.*)");
    /** ZGC would need huge pages for shared memory. Rounded up to them, the parts of a code cache may no longer fit into it. */
    private static final Pattern OWN_PAGES =
        Pattern.compile("-XX:(\\+UseZGC|\\W?\\w*(LargePage|HugeTLBFS|UseSHM|AllocateHeapAt|CodeHeapSize|SegmentedCodeCache).*)");

    private final Predicate<String> hasFlag;
    private final Path hugePagesMode;

    JvmTuning(Predicate<String> hasFlag, Path hugePagesMode) {
        this.hasFlag = hasFlag;
        this.hugePagesMode = hugePagesMode;
    }

    /** For a process that runs on the same Java and machine as this one. */
    public static JvmTuning ofThisJvm() {
        return new JvmTuning(JvmTuning::isFlagOfThisJvm, Path.of("/sys/kernel/mm/transparent_hugepage/enabled"));
    }

    /** Returns the options that work here, and that neither repeat nor contradict the user's. */
    public List<String> optionsBeside(List<String> usersOptions) {
        if (usersOptions.stream().anyMatch(UNKNOWN_SETUP.asMatchPredicate())) {
            return List.of();
        }
        List<String> usersFlags = usersOptions.stream().map(JvmTuning::flag).toList();
        boolean takesHugePages = offersHugePages() && usersOptions.stream().noneMatch(OWN_PAGES.asMatchPredicate());
        return OPTIONS.stream().filter(option -> takesHugePages || !option.equals(HUGE_PAGES))
            .filter(option -> !usersFlags.contains(flag(option)) && hasFlag.test(flag(option))).toList();
    }

    private static String flag(String option) {
        return option.replaceFirst("^-XX:[+-]?(\\w+).*", "$1");
    }

    private boolean offersHugePages() {
        try {
            return !Files.readString(hugePagesMode).contains("[never]");
        } catch (IOException unsupported) {
            return false;
        }
    }

    static boolean isFlagOfThisJvm(String name) {
        try {
            HotSpotDiagnosticMXBean hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return hotSpot != null && hotSpot.getVMOption(name) != null;
        } catch (RuntimeException | LinkageError unknown) {
            // other JVMs, and runtimes without the module jdk.management, lack the whole interface
            return false;
        }
    }
}

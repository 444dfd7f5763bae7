import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prints what the tests of this build have cost. The argument is the folder that has their reports and servers. */
final class TestCosts {
    private static final int SHOWN = 10;
    private static final String FORK = "it-\\d+|fork-.*";
    private static final String REPORT = ".*/TEST-[^/]*\\.xml";
    private static final Pattern SUITE = Pattern.compile("<testsuite [^>]* time=\"([\\d.]+)\"");

    /** In milliseconds since the epoch. */
    private record Span(long start, long end) {
        static Span of(Path file) throws IOException {
            String[] times = read(file).split(" ", -1);
            return new Span(Long.parseLong(times[0]), Long.parseLong(times[1]));
        }

        double seconds() {
            return (end - start) / 1000.0;
        }

        Span union(Span other) {
            return new Span(Math.min(start, other.start), Math.max(end, other.end));
        }

        void print(String name) {
            System.out.printf("%6.0f s  %s%n", seconds(), name);
        }
    }

    private TestCosts() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        Map<String, Double> seconds = new HashMap<>();
        // the test class ClassTimes writes these files
        for (Path file : writtenByThisBuild(folder, FORK, ".*/class-times/.*")) {
            seconds.merge(file.toFile().getName().replace("dev.lockstep.", ""), Span.of(file).seconds(), Double::sum);
        }
        if (seconds.isEmpty()) {
            return;
        }
        long starts = 0;
        for (Path log : writtenByThisBuild(folder, "it-\\d+", ".*/logs?/server\\.log")) {
            starts += read(log).lines().filter(line -> line.contains("Lockstep listens on")).count();
        }
        System.out.println("Starts and redeployments of Lockstep in the servers' logs: " + starts);
        List<String> costs = seconds.entrySet().stream().sorted(Map.Entry.<String, Double>comparingByValue().reversed())
            .map(entry -> "%6.0f s  %s".formatted(entry.getValue(), entry.getKey())).toList();
        Files.write(folder.resolve("test-costs.txt"), costs);
        System.out.printf("The classes took %.0f s with their set-up. test-costs.txt lists all, and the slowest are:%n",
            seconds.values().stream().mapToDouble(Double::doubleValue).sum());
        costs.stream().limit(SHOWN).forEach(System.out::println);
        printWallTimes(folder);
    }

    private static void printWallTimes(Path folder) throws IOException {
        Map<String, Span> forks = forks(folder);
        Span build = new Span(startOfBuild(folder), System.currentTimeMillis());
        Span integration = forks.values().stream().reduce(Span::union).orElse(new Span(build.end, build.end));
        Span unit = unitTestClasses(folder).stream().reduce(Span::union).orElse(new Span(integration.start, integration.start));
        System.out.println("Wall time:");
        new Span(build.start, unit.start).print("compiling, lint and packaging");
        unit.print("unit tests");
        new Span(unit.end, integration.start).print("preparing the integration tests");
        integration.print("integration tests");
        forks.forEach((name, span) -> span.print("    fork " + name));
        build.print("in total");
    }

    /** Returns the time span of each fork by the name of its folder. The test class {@code ForkTimes} writes the files. */
    private static Map<String, Span> forks(Path folder) throws IOException {
        Map<String, Span> forks = new TreeMap<>();
        for (Path file : writtenByThisBuild(folder, FORK, ".*/fork-\\d+\\.times")) {
            forks.merge(file.toFile().getParentFile().getName(), Span.of(file), Span::union);
        }
        return forks;
    }

    /** A report is written when its class ends. */
    private static List<Span> unitTestClasses(Path folder) throws IOException {
        List<Span> classes = new ArrayList<>();
        for (Path report : writtenByThisBuild(folder, "surefire-reports", REPORT)) {
            long end = report.toFile().lastModified();
            SUITE.matcher(read(report)).results().findFirst()
                .ifPresent(suite -> classes.add(new Span(end - Math.round(1000 * Double.parseDouble(suite.group(1))), end)));
        }
        return classes;
    }

    /** Each build begins by writing build.properties. */
    private static long startOfBuild(Path folder) {
        return folder.resolve("build.properties").toFile().lastModified();
    }

    private static List<Path> writtenByThisBuild(Path folder, String parts, String files) {
        long start = startOfBuild(folder);
        return children(folder).filter(part -> part.getFileName().toString().matches(parts)).flatMap(TestCosts::below)
            .filter(file -> file.toString().matches(files) && file.toFile().lastModified() >= start).toList();
    }

    /** Unlike {@code Files.walk}, this skips what a stopping server deletes meanwhile. */
    private static Stream<Path> below(Path path) {
        return Files.isDirectory(path) && !Files.isSymbolicLink(path) ? children(path).flatMap(TestCosts::below) : Stream.of(path);
    }

    private static Stream<Path> children(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Arrays::stream).map(folder::resolve);
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}

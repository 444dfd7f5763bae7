import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints how many tests this build has run, and which it has skipped and why. The arguments are the folder that has the folders of reports,
 * and the pattern that has selected the integration tests.
 */
final class TestTotals {
    private static final int WIDTH = 120;

    private TestTotals() {}

    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        File folder = new File(arguments[0]);
        Map<String, Map<String, Integer>> classesByReason = new TreeMap<>();
        String unit = totals(reportsOfThisBuild(folder, "surefire-reports"), classesByReason);
        String integration = totals(reportsOfThisBuild(folder, "failsafe-reports"), classesByReason);
        classesByReason.forEach(TestTotals::print);
        System.out.println("Unit tests: " + unit);
        System.out.println("Integration tests: " + integration);
        if (arguments[1].contains("/quick/")) {
            System.out.println("These were a few of the integration tests. `mvn verify -Pfull` runs those of CI.");
        }
    }

    /** Also adds the skipped tests to the map. */
    private static String totals(List<File> reports, Map<String, Map<String, Integer>> classesByReason)
            throws IOException, ParserConfigurationException, SAXException {
        int tests = 0;
        int failed = 0;
        int skipped = 0;
        for (File report : reports) {
            Document results = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report);
            NodeList skips = results.getElementsByTagName("skipped");
            for (int i = 0; i < skips.getLength(); i++) {
                classesByReason.computeIfAbsent(reason((Element) skips.item(i)), reason -> new TreeMap<>())
                    .merge(report.getName().replaceFirst(".*\\.([^.]+)\\.xml", "$1"), 1, Integer::sum);
            }
            tests += results.getElementsByTagName("testcase").getLength();
            failed += results.getElementsByTagName("failure").getLength() + results.getElementsByTagName("error").getLength();
            skipped += skips.getLength();
        }
        return tests - failed - skipped + " passed, " + failed + " failed, " + skipped + " skipped";
    }

    /** Each build begins by writing build.properties. */
    private static List<File> reportsOfThisBuild(File folder, String reports) {
        long start = new File(folder, "build.properties").lastModified();
        return Stream.ofNullable(new File(folder, reports).listFiles()).flatMap(Arrays::stream)
            .filter(file -> file.getName().matches("TEST-.*\\.xml") && file.lastModified() >= start).toList();
    }

    /** A condition leaves a message, an assumption its stack trace. */
    private static String reason(Element skip) {
        return (skip.getAttribute("message") + "\n" + skip.getTextContent()).strip().lines().findFirst().orElse("no reason given")
            .replaceFirst("^\\S+Exception: ", "");
    }

    private static void print(String reason, Map<String, Integer> classes) {
        System.out.println("Skipped: " + reason);
        StringBuilder line = new StringBuilder("   ");
        classes.forEach((name, tests) -> {
            String entry = " " + name + " (" + tests + ")";
            if (line.length() + entry.length() > WIDTH) {
                System.out.println(line);
                line.setLength(3);
            }
            line.append(entry);
        });
        System.out.println(line);
    }
}

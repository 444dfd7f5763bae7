import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Prints which tests this build has skipped, and why. The argument is the folder that has the folders of reports. */
final class SkippedTests {
    private static final int WIDTH = 120;

    private SkippedTests() {}

    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        List<File> reports = reportsOfThisBuild(new File(arguments[0]));
        Map<String, Map<String, Integer>> classesByReason = new TreeMap<>();
        int total = 0;
        for (File report : reports) {
            NodeList skips = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report).getElementsByTagName("skipped");
            for (int i = 0; i < skips.getLength(); i++) {
                classesByReason.computeIfAbsent(reason((Element) skips.item(i)), reason -> new TreeMap<>())
                    .merge(report.getName().replaceFirst(".*\\.([^.]+)\\.xml", "$1"), 1, Integer::sum);
            }
            total += skips.getLength();
        }
        if (!reports.isEmpty()) {
            System.out.println("Skipped tests: " + total);
            classesByReason.forEach(SkippedTests::print);
        }
    }

    /** Each build begins by writing build.properties. */
    private static List<File> reportsOfThisBuild(File folder) {
        long start = new File(folder, "build.properties").lastModified();
        return Stream.of("surefire-reports", "failsafe-reports").flatMap(name -> Stream.ofNullable(new File(folder, name).listFiles()))
            .flatMap(Arrays::stream).filter(file -> file.getName().matches("TEST-.*\\.xml") && file.lastModified() >= start).toList();
    }

    /** A condition leaves a message, an assumption its stack trace. */
    private static String reason(Element skip) {
        return (skip.getAttribute("message") + "\n" + skip.getTextContent()).strip().lines().findFirst().orElse("no reason given")
            .replaceFirst("^\\S+Exception: ", "");
    }

    private static void print(String reason, Map<String, Integer> classes) {
        System.out.println("  " + reason);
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

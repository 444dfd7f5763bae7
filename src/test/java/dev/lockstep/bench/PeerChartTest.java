package dev.lockstep.bench;

import static dev.lockstep.bench.JobScenario.ARTEMIS;
import static dev.lockstep.bench.JobScenario.SCHEDULER;
import static dev.lockstep.bench.StepScenario.KAFKA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class PeerChartTest {
    @TempDir
    private Path folder;

    private static Result result(String scenario, String against, long rate, long peerRate) {
        Usage usage = new Usage(0, 0, 0, 0, 0, 0);
        return Result.of(scenario, "jobs", against, 16, new Totals(rate, rate, 1, new Latencies(), usage),
            new Totals(peerRate, peerRate, 1, new Latencies(), usage));
    }

    private List<String> select(String path) throws XPathExpressionException {
        NodeList nodes = (NodeList) XPathFactory.newDefaultInstance().newXPath()
            .evaluate(path, new InputSource(folder.resolve("peers.svg").toUri().toString()), XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> nodes.item(i).getTextContent()).toList();
    }

    @Test
    void groupsTheRatiosByPeerOnOneScale() throws Exception {
        Report.write(folder, "", List.of(result("jobs-1", SCHEDULER, 1000, 2000), result("jobs-ordered", ARTEMIS, 800, 800),
            result("plain-partition", PlainScenario.ARTEMIS, 3000, 1500)));

        assertEquals(List.of("Compared with Artemis with XA", "Handler, 100 ordered partitions", "Compared with db-scheduler",
            "Handler, work queue", "Compared with Artemis, one consumer", "Plain, one partition"), select("//*[@text-anchor='start']"));
        assertEquals(List.of("140", "70", "280"), select("//*[@class='bar']/@width"));
        assertEquals(List.of("420", "420", "420"), select("//@x1"));
        assertEquals(List.of("Handler, work queue", "0.50", "1,000", "2,000"), select("//*[@width='70']/../*[text()]"));
    }

    @Test
    void beginsWithTheStepsThatDoTheSameAsKafka() throws Exception {
        Report.write(folder, "", List.of(result("jobs-1", SCHEDULER, 1, 1), result("step-1", KAFKA, 3, 2), result("step-10", KAFKA, 1, 1),
            result("step-keys", KAFKA, 1, 1)));

        assertEquals(List.of("Compared with Kafka's transactions", "Step, one message", "Step, lists of ten", "Compared with db-scheduler",
            "Handler, work queue"), select("//*[@text-anchor='start']"));
    }

    @Test
    void keepsTheLineOfEqualThroughputInTheChartIfEveryPeerIsFaster() throws Exception {
        Report.write(folder, "", List.of(result("jobs-1", SCHEDULER, 500, 2000)));

        assertEquals(List.of("70"), select("//*[@class='bar']/@width"));
        assertEquals(List.of("560"), select("//@x1"));
    }

    @Test
    void aRunWithoutPeersRemovesTheChartOfAnEarlierRun() throws Exception {
        Report.write(folder, "", List.of(result("jobs-1", SCHEDULER, 1, 1)));
        Report.write(folder, "", List.of(result("jobs-1", "baseline", 1, 1), result("storm", SCHEDULER, 1, 1),
            result("jobs-16", SCHEDULER, 1, 0)));

        assertFalse(Files.exists(folder.resolve("peers.svg")));
    }
}

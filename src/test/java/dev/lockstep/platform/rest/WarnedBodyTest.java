package dev.lockstep.platform.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.input.Warnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarnedBodyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{} | {'warnings':['all']}", "[] | []",
        "{'a':'}\\'}\\\\','b':{'c':1.50}} | {'a':'}\\'}\\\\','b':{'c':1.50},'warnings':['all']}",
        "[{'a':[{},{}]},{'a':'€'},{}] | [{'a':[{},{}],'warnings':['all']},{'a':'€','warning':'second'},{}]",
        "{'results':[{},{}],'pop':[{},{}]} | {'results':[{},{'warning':'second'}],'pop':[{},{}],'warnings':['all']}",
        "{'results':[{}],'pop':[{},{}]} | {'results':[{}],'pop':[{},{}],'warnings':['all']}"})
    void addsWarningsAndChangesNothingElseWhereverTheBodyIsSplit(String body, String expected) throws IOException {
        Warnings warnings = Warnings.begin(null, Map.of());
        Warnings.add("all");
        Warnings.addToResult(1, "second");
        Warnings.end();
        byte[] bytes = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        for (int split = 0; split <= bytes.length; split++) {
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            try (WarnedBody out = new WarnedBody(sent, warnings)) {
                out.write(bytes, 0, split);
                out.write(bytes, split, bytes.length - split);
            }
            assertEquals(expected.replace('\'', '"'), sent.toString(StandardCharsets.UTF_8));
        }
    }
}

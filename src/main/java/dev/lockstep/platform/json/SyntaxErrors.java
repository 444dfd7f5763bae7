package dev.lockstep.platform.json;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Rewrites the parser's messages for a client, which cannot change the parser's features. */
@NullMarked
final class SyntaxErrors {
    private static final Pattern SOURCE = Pattern.compile("\\[Source: [^;\\]]*; (line: \\d+, column: \\d+)\\]");
    private static final Pattern NON_NUMBER = Pattern.compile("^Non-standard token ('[^']*').*");
    private static final Pattern COMMENT = Pattern.compile("maybe a \\(non-standard\\) comment\\?.*");
    private static final Pattern ADVICE = Pattern.compile(": enable `.*| \\(consider enabling `.*");

    private SyntaxErrors() {
    }

    static String forClient(String message) {
        String text = SOURCE.matcher(message).replaceAll("$1");
        text = NON_NUMBER.matcher(text).replaceFirst("$1 is not a number in JSON; send null or a string instead");
        text = COMMENT.matcher(text).replaceFirst("JSON has no comments");
        return ADVICE.matcher(text).replaceFirst("");
    }
}

package dev.lockstep.message;

import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.Bundle;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The header that puts a message into a bundle, and warnings for a caller over HTTP whose message does not get there. */
@NullMarked
public final class MemberHeader {
    private static final Set<String> MISSPELT = Set.of("lockstep_bundle", "lockstep.bundle", "lockstepbundle", "x-lockstep-bundle");

    private MemberHeader() {
    }

    public static void warnIfMisspelt(Map<String, String> headers) {
        for (String name : headers.keySet()) {
            if (MISSPELT.contains(name) && !headers.containsKey(Bundle.HEADER)) {
                Warnings.add("the header " + name + " puts a message into no bundle: did you mean " + Bundle.HEADER + "?");
            }
        }
    }

    /** For the headers of a message that was dropped as a duplicate. */
    public static void warnOfDuplicate(Map<String, String> headers) {
        String bundle = headers.get(Bundle.HEADER);
        if (bundle != null) {
            Warnings.add("a duplicate was dropped and adds no member to the bundle " + Warnings.shown(bundle)
                + ": give the jobs of each run new transactionIds");
        }
    }
}

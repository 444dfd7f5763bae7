package dev.lockstep.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What becomes of a {@code security-setting} of Artemis. Lockstep reads none of them: the rights of remote clients are in their tokens. */
@NullMarked
final class SecuritySettings {
    private SecuritySettings() {
    }

    static Finding translate(Model setting) {
        String text = "The security-setting " + setting.name() + " has no effect on Lockstep. Applications in the server may use every"
            + " queue, and remote clients what their tokens allow.";
        Optional<String> pattern = pattern(setting.name());
        List<String> remedies = new ArrayList<>();
        for (Model role : setting.children("role")) {
            List<String> rights = rights(role, pattern.orElse("<queue>"));
            if (!rights.isEmpty()) {
                remedies.add("role " + role.name() + ": put " + String.join(", ", rights) + " into the token");
            }
        }
        if (remedies.isEmpty()) {
            return Finding.note(text);
        }
        if (pattern.isEmpty()) {
            remedies.add("name each queue, or a prefix and *: Lockstep has no other wildcard");
        }
        remedies.add("such roles need LOCKSTEP_JWT_QUEUE_ROLES=true: docs/security.md");
        String remedy = String.join("\n-> ", remedies);
        return isStock(setting) ? Finding.note(text + "\n-> " + remedy) : Finding.warning(text, remedy);
    }

    private static boolean isStock(Model setting) {
        return setting.name().equals("#") && setting.children("role").stream().allMatch(role -> role.name().equals("guest"));
    }

    /** Empty if each pattern of Lockstep would match more than the address. Artemis' {@code *} stands for only one word. */
    private static Optional<String> pattern(String address) {
        String name = address.replaceFirst("^jms\\.(queue\\.|(?=topic\\.))", "");
        return name.matches("[^#*]+|([^#*]+\\.)?#") ? Optional.of(name.replace('#', '*')) : Optional.empty();
    }

    private static List<String> rights(Model role, String pattern) {
        List<String> rights = new ArrayList<>();
        if (hasAny(role, "send")) {
            rights.add("write-only:" + pattern);
        }
        if (hasAny(role, "consume")) {
            rights.add("consume:" + pattern);
        }
        if (hasAny(role, "create-durable-queue")) {
            rights.add("read-write:jms.*");
        }
        if (hasAny(role, "delete-durable-queue", "manage")) {
            rights.add("admin:" + pattern);
        }
        return rights;
    }

    private static boolean hasAny(Model role, String... permissions) {
        return Stream.of(permissions).anyMatch(permission -> role.text(permission).equals("true"));
    }
}

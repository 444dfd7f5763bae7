package dev.lockstep.platform.security;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.security.Rights.Grant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What the identity provider calls the roles. Reads them from the texts of a token. */
@NullMarked
final class RoleNames {
    private final Map<Role, String> names = new EnumMap<>(Role.class);
    private final boolean readsPatterns;

    RoleNames(Settings settings) {
        names.put(Role.ADMIN, settings.text(Setting.JWT_ROLE_ADMIN));
        names.put(Role.READ_WRITE, settings.text(Setting.JWT_ROLE_READ_WRITE));
        names.put(Role.READ_ONLY, settings.text(Setting.JWT_ROLE_READ_ONLY));
        names.put(Role.WRITE_ONLY, settings.text(Setting.JWT_ROLE_WRITE_ONLY));
        names.put(Role.CONSUME, settings.text(Setting.JWT_ROLE_CONSUME));
        readsPatterns = settings.flag(Setting.JWT_QUEUE_ROLES);
    }

    /** Ignores what is no text, or no known role. */
    Rights read(List<?> texts) {
        Set<Role> plain = EnumSet.noneOf(Role.class);
        names.forEach((role, name) -> {
            if (role != Role.CONSUME && texts.contains(name)) {
                plain.add(role);
            }
        });
        List<Grant> grants = new ArrayList<>();
        if (readsPatterns) {
            for (Object one : texts) {
                if (one instanceof String text && !names.containsValue(text)) {
                    addGrants(text, grants);
                }
            }
        }
        return new Rights(plain, grants);
    }

    /** A name may have colons itself. So the longest one counts: with {@code mq} and {@code mq:read}, {@code mq:read:a} only reads. */
    private void addGrants(String text, List<Grant> grants) {
        int colon = names.values().stream().filter(name -> text.startsWith(name) && text.startsWith(":", name.length()))
            .mapToInt(String::length).max().orElse(0);
        if (colon > 0 && colon + 1 < text.length()) {
            names.forEach((role, name) -> {
                if (name.length() == colon && text.startsWith(name)) {
                    grants.add(new Grant(role, text.substring(colon + 1)));
                }
            });
        }
    }

    /** The smallest roles that give the right, for a message. */
    String of(Right right) {
        return right.least().stream().map(names::get).collect(Collectors.joining(" or "));
    }
}

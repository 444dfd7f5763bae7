package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RoleTest {

    @ParameterizedTest
    @CsvSource({
        "PUBLIC,     true, true, true, true",
        "ANY_ROLE,   true, true, true, true",
        "READ_ONLY,  true, true, true, false",
        "WRITE_ONLY, true, true, false, true",
        "READ_WRITE, true, true, false, false",
        "ADMIN,      true, false, false, false"})
    void allowsWhatTheContractSays(AccessLevel level, boolean admin, boolean readWrite, boolean readOnly, boolean writeOnly) {
        assertEquals(List.of(admin, readWrite, readOnly, writeOnly),
                List.of(Role.ADMIN, Role.READ_WRITE, Role.READ_ONLY, Role.WRITE_ONLY).stream().map(role -> role.may(level)).toList());
    }

    @ParameterizedTest
    @EnumSource(AccessLevel.class)
    void allowsOnlyPublicRoutesWithoutARole(AccessLevel level) {
        assertEquals(level == AccessLevel.PUBLIC, Rights.NONE.may(level));
    }

    @Test
    void combinesRoles() {
        Rights both = new Rights(Set.of(Role.READ_ONLY, Role.WRITE_ONLY), List.of());

        assertTrue(both.may(AccessLevel.READ_ONLY) && both.may(AccessLevel.WRITE_ONLY));
        assertTrue(!both.may(AccessLevel.READ_WRITE) && !both.may(AccessLevel.ADMIN));
    }
}

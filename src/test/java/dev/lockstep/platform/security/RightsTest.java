package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RightsTest {
    private static final RoleNames NAMES = new RoleNames(Settings.of(Map.of("LOCKSTEP_JWT_QUEUE_ROLES", "true")));

    @ParameterizedTest
    @CsvSource({
        "write-only, OPTIONS PUSH",
        "consume,    OPTIONS CONSUME AWAIT",
        "read-only,  OPTIONS READ AWAIT",
        "read-write, OPTIONS PUSH CONSUME READ AWAIT OPERATE",
        "admin,      OPTIONS PUSH CONSUME READ AWAIT OPERATE ADMINISTER"})
    void givesEachRoleItsRow(String role, String row) {
        assertEquals(row, on("a", rights(role + ":a")));
        assertEquals("", on("b", rights(role + ":a")));
        assertEquals(role.equals("consume") ? "" : row, on("b", rights(role, "consume:a")));
        assertEquals(List.of(AccessLevel.PUBLIC, AccessLevel.ANY_ROLE), Stream.of(AccessLevel.values()).filter(rights(role + ":*")::may)
            .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "orders, orders, true", "orders, orders2, false", "orders, order, false", "orders, Orders, false", "shop.*, shop., true",
        "shop.*, shop.a.b, true", "shop.*, shop, false", "shop.*, shopXa, false", "shop.*, Shop.a, false", "shop.*, my.shop.a, false",
        "*, a, true", "*.a, x.a, false", "*.a, *.a, true", "a*b*, a*bc, true", "a*b*, axb, false", "a:b, a:b, true",
        "a:b, b, false", ":a, :a, true", "' a', a, false", "orders, *, false"})
    void matchesANameOrAPrefix(String pattern, String queue, boolean matches) {
        assertEquals(matches, rights("consume:" + pattern).has(Right.CONSUME, queue));
    }

    @Test
    void addsRightsUp() {
        Rights rights = rights("consume:a", "write-only:*", "read-only:a*");

        assertEquals("OPTIONS PUSH CONSUME READ AWAIT", on("a", rights));
        assertEquals("OPTIONS PUSH", on("b", rights));
        assertEquals(List.of(Right.OPTIONS, Right.PUSH), Stream.of(Right.values()).filter(rights::hasEverywhere).toList());
    }

    @Test
    void ignoresWhatIsNoRole() {
        assertEquals(Rights.NONE, NAMES.read(Arrays.asList("consume", "consume:", "admin:", "Admin:a", "admins:a", ":a", "x:admin", 1,
            null)));
        assertFalse(Rights.NONE.may(AccessLevel.ANY_ROLE));
    }

    @Test
    void readsNoPatternsByDefault() {
        assertEquals(List.of("read-only"), new RoleNames(Settings.of(Map.of())).read(List.of("admin:*", "read-only")).texts());
    }

    @Test
    void refusesPatternsWithoutTokens() {
        assertThrows(IllegalStateException.class, () -> new AccessControl(Settings.of(Map.of("LOCKSTEP_JWT_QUEUE_ROLES", "true"))));
    }

    @Test
    void takesTheLongestNameAndNamesItInRefusals() {
        RoleNames names = new RoleNames(Settings.of(Map.of("LOCKSTEP_JWT_QUEUE_ROLES", "true", "JWT_ROLE_ADMIN", "mq",
            "JWT_ROLE_READ_ONLY", "mq:read",
            "LOCKSTEP_JWT_ROLE_CONSUME", "mq:take")));
        Rights rights = names.read(List.of("mq:read", "mq:read:a", "mq:b", "mq:take", "mq:take:c", "consume:d"));

        assertEquals(List.of("read-only", "read-only:a", "admin:b", "consume:c"), rights.texts());
        assertEquals("Insufficient permissions: the token lacks the right mq:take on the queue d", assertThrows(Refusal.class,
            () -> new CallRights(rights, AccessLevel.READ_WRITE, names::of, true).require(Right.CONSUME, "d")).getMessage());
    }

    @Test
    void letsReadersGetAndCheckKeysUnlessValuesAreHidden() {
        Rights reader = rights("read-only:a");
        List<KeyOperation> reads = List.of(KeyOperation.get("a", "k"), KeyOperation.check("a", "k", 1));

        call(reader, true).requireKeys(reads);
        assertThrows(Refusal.class, () -> call(reader, true).requireKeys(List.of(KeyOperation.put("a", "k", 1, Expiry.NEVER))));
        reads.forEach(read -> assertThrows(Refusal.class, () -> call(reader, false).requireKeys(List.of(read))));
    }

    @Test
    void showsHiddenPayloadsOnlyIfTheCallOperatesAllItsQueues() {
        CallRights call = call(rights("read-only", "read-write:a"), false);

        assertFalse(call.operatesItsQueues());
        call.require(Right.READ, "a");
        assertTrue(call.operatesItsQueues());
        call.require(Right.READ, "b");
        call.require(Right.READ, "a");
        assertFalse(call.operatesItsQueues());
    }

    private static CallRights call(Rights rights, boolean readersGetPayloads) {
        return new CallRights(rights, AccessLevel.READ_WRITE, NAMES::of, readersGetPayloads);
    }

    private static Rights rights(String... roles) {
        return NAMES.read(List.of(roles));
    }

    private static String on(String queue, Rights rights) {
        return Stream.of(Right.values()).filter(right -> rights.has(right, queue)).map(Right::name).collect(Collectors.joining(" "));
    }
}

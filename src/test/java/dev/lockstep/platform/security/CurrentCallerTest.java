package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CurrentCallerTest {
    private static final Caller SHOP = new Caller(new UUID(1, 1), "shop");

    private final CurrentCaller caller = new CurrentCaller();

    @BeforeEach
    void admit() {
        CurrentRequest.begin(null);
        CurrentRequest.admit(new AccessControl.Admitted(SHOP, Rights.ALL, CallRights.UNRESTRICTED, true));
    }

    @AfterEach
    void end() {
        CurrentRequest.end();
    }

    @Test
    void theNextRequestOfTheThreadBeginsWithoutRights() {
        assertEquals(SHOP, caller.get());
        CurrentRequest.begin(null);
        assertEquals(Caller.ANONYMOUS, caller.get());
        assertEquals(Rights.NONE, caller.roles());
        assertFalse(caller.mayReadPayloads());
    }

    @Test
    void nobodyPassesForTheDefaultTenantOutsideOfARequest() {
        CompletableFuture<Caller> onAnotherThread = CompletableFuture.supplyAsync(caller::get, task -> new Thread(task).start());
        assertInstanceOf(IllegalStateException.class, assertThrows(CompletionException.class, onAnotherThread::join).getCause());
        CurrentRequest.end();
        assertThrows(IllegalStateException.class, caller::get);
    }
}

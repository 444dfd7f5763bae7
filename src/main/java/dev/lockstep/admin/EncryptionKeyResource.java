package dev.lockstep.admin;

import dev.lockstep.admin.EncryptedPayloadRepository.Count;
import dev.lockstep.admin.EncryptedPayloadRepository.CountedPage;
import dev.lockstep.admin.EncryptedPayloadRepository.Large;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** {@code /api/v1/system/encryption-keys}: which keys the payloads of all cells and tenants need. Only the default tenant may ask. */
@NullMarked
@Path("/api/v1/system/encryption-keys")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ADMIN)
@QueueFrom(Source.NOWHERE)
public class EncryptionKeyResource {
    @Inject
    private EncryptedPayloadRepository payloads;
    @Inject
    private PayloadCipher cipher;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;

    /** {@code use} is what this node does with the key: it {@code encrypts}, only {@code decrypts}, or the key is {@code missing}. */
    public record Key(String id, String use, long payloads, Map<String, Long> tables) {
    }

    /** {@code withoutKeyId} counts the payloads of formats 1 and 2, which may need any key. */
    public record Keys(List<Key> keys, long withoutKeyId) {
    }

    @GET
    public Keys keys() {
        caller.get().requireOperator();
        List<Count> counts = Cell.all().stream().flatMap(cell -> cell.call(this::countCell).stream()).toList();
        Stream<String> stored = counts.stream().map(Count::keyId).filter(Objects::nonNull).sorted();
        return new Keys(Stream.concat(cipher.keyIds().stream(), stored).distinct().map(id -> key(id, counts)).toList(),
            counts.stream().filter(count -> count.keyId() == null).mapToLong(Count::payloads).sum());
    }

    /** Follows the way of a payload, so that one that moves meanwhile may be counted twice, but is never missed. */
    private List<Count> countCell() {
        List<Count> counts = new ArrayList<>(transactions.call(payloads::countWaiting));
        for (Large table : Large.values()) {
            List<Object> end = null;
            do {
                List<Object> after = end;
                CountedPage page = transactions.call(() -> payloads.count(table, after));
                counts.addAll(page.counts());
                end = page.end();
            } while (end != null);
        }
        return counts;
    }

    private Key key(String id, List<Count> counts) {
        Map<String, Long> tables = counts.stream().filter(count -> id.equals(count.keyId()))
            .collect(Collectors.toMap(Count::table, Count::payloads, Long::sum, TreeMap::new));
        int place = cipher.keyIds().indexOf(id);
        String use = place < 0 ? "missing" : place == 0 && cipher.isActive() ? "encrypts" : "decrypts";
        return new Key(id, use, tables.values().stream().mapToLong(Long::longValue).sum(), tables);
    }
}

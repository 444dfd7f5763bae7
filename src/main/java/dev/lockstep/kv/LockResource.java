package dev.lockstep.kv;

import dev.lockstep.kv.KvParser.Fields;
import dev.lockstep.kv.LockOperations.Action;
import dev.lockstep.kv.LockOperations.Operation;
import dev.lockstep.kv.LockOperations.Result;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code POST /api/v1/locks}: locks and semaphores as keys that expire (contract section C.4). */
@Path("/api/v1/locks")
@RequiredLevel(AccessLevel.READ_WRITE)
@QueueFrom(Source.NOWHERE)
public class LockResource {
    static final int MAX_PERMITS = 1024;
    static final int MAX_NAME_BYTES = 256;
    private static final KnownNames FIELDS = KnownNames.of("field of a lock operation", "op", "name", "ttlSeconds", "owner", "limit",
        "slot", "token");

    record Results(List<Result> results) {
    }

    private record LockName(String name) {
    }

    @Inject
    private LockService service;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller currentCaller;
    @Inject
    private Switches switches;
    @Inject
    private Settings settings;

    /** Applies operations one after another, each in its own transaction. */
    @POST
    public Response apply(byte[] body) {
        return KvRoutes.respond(() -> {
            switches.require(Switch.KV);
            List<Operation> operations = parse(KvRoutes.operations(body), KvLimits.ofRoutes(settings));
            Caller caller = currentCaller.get();
            List<LockName> changed =
                operations.stream().filter(operation -> operation.action() != Action.GET).map(operation -> new LockName(operation.name())).toList();
            return KvRoutes.ok(LockWait.inLine(Footprint.overwriting(caller.tenant(), changed), () -> applyEach(caller, operations)));
        });
    }

    private Results applyEach(Caller caller, List<Operation> operations) {
        List<Result> results = new ArrayList<>();
        for (Operation operation : operations) {
            int index = results.size();
            results.add(transactions.retry(() -> service.apply(caller, index, operation)));
        }
        return new Results(results);
    }

    /** @throws Refusal for the first operation that is invalid */
    static List<Operation> parse(List<JsonValue> elements, KvLimits limits) {
        return KvParser.parseEach(elements, limits, (at, fields) -> {
            KvParser.requireNoTenant(at, fields);
            FIELDS.check(fields);
            return operation(new Fields(at + ": ", fields));
        });
    }

    private static Operation operation(Fields fields) {
        String op = String.valueOf(fields.text("op"));
        Action action = switch (op) {
            case "acquire" -> Action.ACQUIRE;
            case "renew" -> Action.RENEW;
            case "release" -> Action.RELEASE;
            case "get" -> Action.GET;
            default -> throw new Refusal(ErrorCode.KV_UNKNOWN_OP, fields.at() + "unknown operation " + KvLimits.quoted(op));
        };
        boolean hasTime = action == Action.ACQUIRE || action == Action.RENEW;
        boolean hasToken = action == Action.RENEW || action == Action.RELEASE;
        String owner = fields.text("owner");
        return new Operation(action, name(fields), hasTime ? integer(fields, "ttlSeconds", null, Long.MAX_VALUE) : 0, "".equals(owner) ? null : owner,
            (int) integer(fields, "limit", 1L, MAX_PERMITS), (int) integer(fields, "slot", 0L, MAX_PERMITS - 1),
            hasToken ? integer(fields, "token", null, Long.MAX_VALUE) : 0);
    }

    private static String name(Fields fields) {
        String name = fields.text("name");
        boolean isValid = name != null && !name.isEmpty() && Names.fault(name) == null && name.indexOf('#') < 0
            && name.chars().noneMatch(Character::isISOControl) && name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
        if (!isValid) {
            throw fields.badRequest("name must have 1 to " + MAX_NAME_BYTES + " bytes, without # and control characters");
        }
        return name;
    }

    /** @param absent the value of an absent field; null if the field is required, and then it must not be 0 */
    private static long integer(Fields fields, String field, Long absent, long most) {
        JsonValue value = fields.get(field);
        if (value == null && absent != null) {
            return absent;
        }
        long least = absent == null ? 1 : absent;
        return Optional.ofNullable(value).flatMap(Fields::integer).filter(number -> number >= least && number <= most)
            .orElseThrow(() -> fields.badRequest(field + " must be an integer "
                + (most == Long.MAX_VALUE ? "greater than zero" : "from " + least + " to " + most)));
    }
}

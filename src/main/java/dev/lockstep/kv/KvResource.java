package dev.lockstep.kv;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.Footprint;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.ReadsQuery;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The KV routes (contract section C.1): several operations in a body, or one key in the path. */
@Path("/api/v1/kv")
@RequiredLevel(AccessLevel.READ_WRITE)
@ReadsQuery
public class KvResource {
    private static final String KEY = "{ns: [^/]+}/{key: .*}";
    private static final String ROUTE = "/api/v1/kv/";
    private static final List<String> FIELDS_OF_PATH = List.of("op", "ns", "namespace", "key");

    @Inject
    private KvService service;
    @Inject
    private KvEntryRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private CurrentCaller currentCaller;
    @Inject
    private Switches switches;
    @Inject
    private Settings settings;
    @Context
    private HttpServletRequest request;

    /** The result of one operation. */
    record Element(int index, @JsonUnwrapped KvResponse result) {
    }

    /** The results of several operations. */
    record Results(List<Element> results) {
        static Results of(List<KvResponse> results) {
            return new Results(IntStream.range(0, results.size()).mapToObj(i -> new Element(i, results.get(i))).toList());
        }
    }

    /** The response if a required write was not applied. */
    record Failed(boolean ok, String reason, int failedIndex, String kvReason, long version, @JsonRawValue String value) {
        static Failed of(List<KeyOperation> operations, FailedPrecondition failed) {
            KvResponse.Written write = KvResponse.Written.of(operations.get(failed.index()), failed.result());
            return new Failed(false, ErrorCode.KV_PRECONDITION.wireName(), failed.index(), write.reason(), write.version(), write.value());
        }
    }

    /** Applies several operations, all or none. */
    @POST
    @QueueFrom(Source.CODE)
    public Response apply(byte[] body) {
        return KvRoutes.respond(() -> {
            IdempotencyKey idempotencyKey = keyOfWrite(body);
            return apply(idempotencyKey, KvParser.parse(KvRoutes.operations(body), KvLimits.ofRoutes(settings)), false, Results::of);
        });
    }

    /** Reads a key. */
    @GET
    @Path(KEY)
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public Response get() {
        return KvRoutes.respond(() -> {
            switches.require(Switch.KV);
            KvKey key = key();
            currentCaller.rights().requireNamespace(Right.READ, key.namespace());
            Caller caller = currentCaller.get();
            Optional<KeyResult.Entry> entry = transactions.call(() -> repository.find(caller.tenant(), key));
            KeyResult.Read read = new KeyResult.Read(entry.stream().toList(), List.of(key.key()), false);
            KvResponse result = KvResponse.of(new KeyOperation.Get(key.namespace(), key.key()), read);
            Response.ResponseBuilder response = Response.ok(new Element(0, result), MediaType.APPLICATION_JSON_TYPE);
            entry.ifPresent(found -> response.header(HttpHeaders.ETAG, "\"" + found.version() + "\""));
            return response.build();
        });
    }

    /** Writes a key. */
    @PUT
    @Audited(onRequest = true)
    @Path(KEY)
    @QueueFrom(Source.CODE)
    public Response put(byte[] body) {
        return KvRoutes.respond(() -> {
            IdempotencyKey idempotencyKey = keyOfWrite(body);
            KvKey key = key();
            Map<String, JsonValue> fields = withoutFieldsOfPath(KvRoutes.object(body));
            KvParser.checkNamesOfSinglePut(fields);
            KvParser parser = new KvParser("", fields, KvLimits.ofRoutes(settings));
            return applyOne(idempotencyKey, parser.put(key), parser.keepsExpiry());
        });
    }

    /** Deletes a key. */
    @DELETE
    @Audited(onRequest = true)
    @Destructive
    @Path(KEY)
    @QueueFrom(Source.CODE)
    public Response delete(byte[] body) {
        return KvRoutes.respond(() -> {
            IdempotencyKey idempotencyKey = keyOfWrite(body);
            KvKey key = key();
            Map<String, JsonValue> fields = withoutFieldsOfPath(KvRoutes.objectOrNothing(body));
            KvParser.checkNames(KeyOperation.Type.DELETE, fields);
            return applyOne(idempotencyKey, new KvParser("", fields, KvLimits.ofRoutes(settings)).delete(key), false);
        });
    }

    /** The key of a call that may write; null if it has none. Refuses the call while KV is paused. */
    private IdempotencyKey keyOfWrite(byte[] body) {
        IdempotencyKey key = calls.key(body, Response.Status.OK.getStatusCode());
        if (!currentCaller.rights().isRestricted()) {
            requireNotPaused(key);
        }
        return key;
    }

    /** A repetition gets its response instead, so patterns are checked before this. */
    private void requireNotPaused(IdempotencyKey key) {
        calls.check(key, () -> switches.require(Switch.KV));
    }

    private Response applyOne(IdempotencyKey key, KeyOperation operation, boolean keepsExpiry) {
        return apply(key, List.of(operation), keepsExpiry, results -> new Element(0, results.get(0)));
    }

    private Response apply(IdempotencyKey key, List<KeyOperation> operations, boolean keepsExpiry, Function<List<KvResponse>, Object> form) {
        if (currentCaller.rights().isRestricted()) {
            currentCaller.rights().requireKeys(operations);
            requireNotPaused(key);
        }
        Caller caller = currentCaller.get();
        Footprint keys = Footprint.overwriting(caller.tenant(), KvKey.writtenBy(operations));
        try {
            return KvRoutes.ok(LockWait.inLine(keys, () -> calls.commit(key, () -> {
                List<KeyResult> results = service.apply(caller, operations, keepsExpiry);
                return form.apply(IntStream.range(0, results.size()).mapToObj(i -> KvResponse.of(operations.get(i), results.get(i))).toList());
            })));
        } catch (StepRefusedException e) {
            return KvRoutes.ok(Failed.of(operations, e.precondition()));
        }
    }

    /** Reads the path as it was sent, because curl does not encode it as a valid URI. */
    private KvKey key() {
        KvRoutes.requireNoQuery(request.getQueryString());
        return key(request.getRequestURI());
    }

    /** The key in a raw path: the first segment is the namespace, everything behind it the key. So a slash in a key may be encoded or not. */
    static KvKey key(String rawPath) {
        int start = rawPath.indexOf(ROUTE) + ROUTE.length();
        int end = rawPath.indexOf('/', start);
        String namespace = KvLimits.requireNamespace("", decoded(rawPath.substring(start, end), ErrorCode.KV_BAD_NAMESPACE));
        return new KvKey(namespace, KvLimits.requireKey("", decoded(rawPath.substring(end + 1), ErrorCode.KV_BAD_KEY)));
    }

    private static String decoded(String raw, ErrorCode onFailure) {
        try {
            return Names.ofSegment(raw);
        } catch (Refusal malformed) {
            throw new Refusal(onFailure, malformed.getMessage());
        }
    }

    static Map<String, JsonValue> withoutFieldsOfPath(Map<String, JsonValue> fields) {
        for (String name : FIELDS_OF_PATH) {
            if (fields.containsKey(name)) {
                throw new Refusal(ErrorCode.KV_FIELD_IN_PATH, name + " is taken from the path and must not be in the body");
            }
        }
        KvParser.requireNoTenant("the body", fields);
        return fields;
    }
}

package dev.lockstep.queue;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.input.Existence;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.PayloadCipher;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;

/** {@code POST /api/v1/configure} (contract section B.2). */
@Path("/api/v1/configure")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
public class ConfigureResource {
    private static final String STORAGE = "segments";

    @Inject
    private QueueDefaults defaults;

    @Inject
    private ConfigureService service;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private PayloadCipher cipher;

    /**
     * The queue after the request.
     *
     * @param partitionId always null: pushes create the partitions
     * @param encryptionActive false if the queue asks for encryption and the server has no key, otherwise absent (section K.19)
     */
    public record Configured(boolean configured, UUID queueId, String partitionId, String queue, String namespace, String task,
                             String storage, QueueOptions options, @JsonInclude(JsonInclude.Include.NON_NULL) Boolean encryptionActive) {
    }

    @POST
    @Audited
    @QueueFrom(Source.CODE)
    public Response configure(@QueryParam("createOnly") String createOnly, @QueryParam("updateOnly") String updateOnly,
                              @QueryParam("decrypt") String decrypt, @QueryParam("redeclare") String redeclare, byte[] body) {
        Existence expected = Existence.of(Booleans.read("createOnly", createOnly, false), updateOnly);
        ConfigureRequest request = ConfigureRequest.parse(body, defaults.configured())
            .allowingDecryption(Booleans.read("decrypt", decrypt, false));
        boolean isRepeated = Booleans.read("redeclare", redeclare, false);
        if (isRepeated && expected != Existence.ANY) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "redeclare cannot be true together with createOnly or updateOnly");
        }
        CallRights rights = caller.rights();
        boolean onlyLooks = expected != Existence.ABSENT && !rights.has(Right.OPERATE, request.queue())
            && rights.has(Right.OPTIONS, request.queue());
        Optional<Queue> asItIs = onlyLooks ? transactions.prepare(() -> service.findUnchanged(caller.get(), request)) : Optional.empty();
        Queue queue = asItIs.orElseGet(() -> {
            rights.require(Right.OPERATE, request.queue());
            return transactions.retry(() ->
                isRepeated ? service.redeclare(caller.get(), request) : service.configure(caller.get(), request, expected));
        });
        boolean lacksKey = queue.options().encryptionEnabled() && !cipher.isActive();
        OptionWarnings.ofQueue(request.options().keySet(), queue.options());
        if (queue.options().encryptionEnabled()) {
            OptionWarnings.ofKeptEncryption(request.asksForPlainText(), request.mayDecrypt());
        }
        return Response.ok(new Configured(true, queue.publicId(), null, queue.name(), queue.namespace(), queue.task(), STORAGE,
                queue.options(), lacksKey ? Boolean.FALSE : null), MediaType.APPLICATION_JSON_TYPE)
            .header(QueueHeader.NAME, QueueHeader.value(queue.tenant(), queue.publicId())).build();
    }
}

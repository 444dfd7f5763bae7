package dev.lockstep.platform.security;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.security.QueueFrom.Source;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** {@code /api/v1/me}: who the caller is, and what it may do. */
@Path("/api/v1/me")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ANY_ROLE)
@QueueFrom(Source.NOWHERE)
public class MeResource {
    @Inject
    private CurrentCaller caller;
    @Inject
    private PayloadCipher cipher;
    @Inject
    private AccessControl access;

    /**
     * The caller.
     *
     * @param subject of its token; null without one
     * @param role the one without a pattern that allows most; null if all have one
     * @param mayReadPayloads whether it gets payloads, values of keys and data of traces
     * @param mayOperate whether it may call routes of the level read-write
     * @param mayAdminister whether it may call routes of the level admin
     * @param mayChangeServer whether it may also change what concerns all tenants, such as the switches for maintenance
     * @param version of the server
     * @param encryptionActive whether the server has a key for queues that ask for encryption
     * @param commit that the server was built from
     * @param dataFormat that the server writes
     * @param cells those that it may choose; none unless it is of the default tenant
     * @param rights all its roles, with their patterns
     */
    public record Me(String subject, UUID tenant, String role, boolean mayReadPayloads, boolean mayOperate, boolean mayAdminister,
                     boolean mayChangeServer, boolean tokensRequired, String version, String commit, int dataFormat,
                     boolean encryptionActive,
                     List<String> cells, List<String> rights) {
    }

    @GET
    public Me me() {
        Rights rights = caller.roles();
        // the order of the roles is that of what they allow
        String role = rights.plain().stream().min(Role::compareTo).map(Role::text).orElse(null);
        boolean isOperator = caller.get().isOperator();
        boolean onlyWrites = rights.texts().stream().allMatch(text -> text.startsWith(Role.WRITE_ONLY.text()));
        return new Me(caller.get().producerSub(), caller.get().tenant(), role,
            caller.mayReadPayloads() && !onlyWrites, rights.may(AccessLevel.READ_WRITE), rights.may(AccessLevel.ADMIN),
            rights.may(AccessLevel.ADMIN) && isOperator, access.requiresTokens(), BuildVersion.application(),
            BuildVersion.commit(), BuildVersion.DATA_FORMAT,
            cipher.isActive(),
            isOperator && rights.may(AccessLevel.READ_ONLY) ? Cell.all().stream().map(Cell::name).toList() : List.of(), rights.texts());
    }
}

package dev.lockstep.bundle;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.bundle.MemberRepository.Counted;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.DeferredIndexes;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.step.Bundle;
import dev.lockstep.timer.AfterParser;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The progress of a bundle. */
@NullMarked
@Path("/api/v1/bundles")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class BundleResource {
    @Inject
    private MemberRepository members;
    @Inject
    private DeferredIndexes indexes;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /** @param openMember absent if none is open */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Progress(long open, long settled, long dead, boolean exact, @Nullable OpenMember openMember) {
    }

    /** Where to look for a member. Only one in a partition has an offset. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record OpenMember(String queue, String waitsIn, @Nullable String partitionId, @Nullable Long offset,
                             @Nullable String transactionId, @Nullable String timerKey) {
        static OpenMember of(Member member) {
            boolean isStored = member.table().equals("partition");
            return new OpenMember(member.queue(), member.table(), isStored ? String.valueOf(member.owner()) : null,
                isStored ? member.number() : null, member.transactionId(), member.table().equals("timer") ? member.name() : null);
        }
    }

    @GET
    @Path("{name}")
    @QueueFrom(Source.QUERY)
    public Progress progress(@Encoded @PathParam("name") String name, @QueryParam("queue") List<String> queues,
                             @QueryParam("consumerGroup") @Nullable String group) {
        if (queues.isEmpty()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the parameter queue is required, once for each queue of the bundle");
        }
        Bundle bundle = AfterParser.bundle(Names.ofSegment(name), queues, group, why -> new Refusal(ErrorCode.BAD_REQUEST, why));
        UUID tenant = caller.get().tenant();
        indexes.require();
        Counted counted = transactions.call(() -> members.count(tenant, bundle));
        Bundle.Progress numbers = counted.progress();
        return new Progress(numbers.open(), numbers.settled(), numbers.dead(), numbers.exact(),
            counted.open() == null ? null : OpenMember.of(counted.open()));
    }
}

package dev.lockstep.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.stream.IdleClaimParser.IdleClaim;
import dev.lockstep.stream.IdleClaimParser.Listing;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleClaimParserTest {
    private static final UUID QUERY = UUID.fromString("0199a7c2-61f0-7b02-9a4c-0e5d3f2b8c11");

    @ParameterizedTest
    @ValueSource(strings = {"", ",'untouched_for_ms':null,'after':null,'limit':null", ",'after':''"})
    void aListingHasDefaults(String fields) {
        assertEquals(new Listing(QUERY, 0, -1, 1000), IdleClaimParser.listing(body(fields)));
    }

    @Test
    void aPageHasAtMostTenThousandPartitions() {
        assertEquals(new Listing(QUERY, 5, 7, 10_000), IdleClaimParser.listing(body(",'untouched_for_ms':5,'after':'7','limit':10001")));
    }

    @ParameterizedTest
    @ValueSource(strings = {",'untouched_for_ms':-1", ",'untouched_for_ms':'1'", ",'after':'x'", ",'after':7", ",'limit':0",
        ",'limit':1.5"})
    void aWrongFieldOfAListingIsRefused(String fields) {
        assertBad(() -> IdleClaimParser.listing(body(fields)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'consumer_group':null,'lease_seconds':null", ",'consumer_group':''"})
    void aClaimHasDefaultsAndNamesEachPartitionOnce(String fields) {
        assertEquals(new IdleClaim(QUERY, List.of("8", "7"), Optional.empty(), 30),
            IdleClaimParser.claim(body(",'partition_ids':['8','7','8']" + fields)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'partition_ids':null", ",'partition_ids':[]", ",'partition_ids':'7'", ",'partition_ids':[7]",
        ",'partition_ids':[null]", ",'partition_ids':['7'],'lease_seconds':0", ",'partition_ids':['7'],'lease_seconds':601",
        ",'partition_ids':['7'],'consumer_group':1"})
    void aWrongFieldOfAClaimIsRefused(String fields) {
        assertBad(() -> IdleClaimParser.claim(body(fields)));
    }

    @Test
    void aClaimNamesAtMostAThousandPartitions() {
        assertEquals(1000, IdleClaimParser.claim(withIds(1000)).partitionIds().size());
        assertBad(() -> IdleClaimParser.claim(withIds(1001)));
    }

    private static byte[] withIds(int count) {
        return body(IntStream.range(0, count).mapToObj(id -> "'" + id + "'").collect(Collectors.joining(",", ",'partition_ids':[", "]")));
    }

    private static byte[] body(String fields) {
        return ("{'query_id':'" + QUERY + "'" + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static void assertBad(Executable parsing) {
        assertEquals(ErrorCode.BAD_REQUEST, assertThrows(Refusal.class, parsing).code());
    }
}

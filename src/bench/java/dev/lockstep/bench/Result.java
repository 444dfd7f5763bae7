package dev.lockstep.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * The result of a scenario. An operation is one call, or one round of calls such as a pop and its ack. Rates count the items that
 * operations move. Values that were not measured are null.
 *
 * @param scenario the scenario's name
 * @param ratio the product's rate divided by the limit's; null if the rate is fixed
 * @param perS the product's items per second
 * @param limitPerS the limit's items per second
 * @param unit what an item is
 * @param against what the limit is
 * @param connections the number of connections of each side
 * @param operations the number of the product's measured operations
 * @param itemsPerOperation the items that one operation moves
 * @param p50Ms the product's median duration in milliseconds
 * @param p99Ms the product's 99th percentile
 * @param limitP50Ms the limit's median
 * @param limitP99Ms the limit's 99th percentile
 * @param serverCpuS CPU seconds of the server for 1,000 operations
 * @param databaseCpuS CPU seconds of PostgreSQL
 * @param clientCpuS CPU seconds of the load generator
 * @param limitDatabaseCpuS CPU seconds of PostgreSQL in the limit's slices
 * @param limitClientCpuS CPU seconds of the load generator in them; the peers of handlers run in that process
 * @param walBytes bytes of write-ahead log for each operation
 * @param limitWalBytes the same for the limit
 * @param limitServerCpuS CPU seconds of the server in the limit's slices; with a baseline or Kafka, of that server
 * @param compilerShare the JIT compilers' share of the CPU in the product's slices, from 0 to 1
 * @param limitCompilerShare the same in the limit's slices
 * @param note figures that have no column, in words; empty for most scenarios
 */
@JsonPropertyOrder({"scenario", "ratio", "per_s", "limit_per_s"})
record Result(String scenario, Double ratio, @JsonProperty("per_s") Double perS, @JsonProperty("limit_per_s") Double limitPerS,
        String unit, String against, int connections, long operations, @JsonProperty("items_per_operation") Double itemsPerOperation,
        @JsonProperty("p50_ms") Double p50Ms, @JsonProperty("p99_ms") Double p99Ms, @JsonProperty("limit_p50_ms") Double limitP50Ms,
        @JsonProperty("limit_p99_ms") Double limitP99Ms, @JsonProperty("server_cpu_s_per_1000") Double serverCpuS,
        @JsonProperty("database_cpu_s_per_1000") Double databaseCpuS, @JsonProperty("client_cpu_s_per_1000") Double clientCpuS,
        @JsonProperty("limit_database_cpu_s_per_1000") Double limitDatabaseCpuS,
        @JsonProperty("limit_client_cpu_s_per_1000") Double limitClientCpuS, @JsonProperty("wal_bytes") Double walBytes,
        @JsonProperty("limit_wal_bytes") Double limitWalBytes,
        @JsonProperty("limit_server_cpu_s_per_1000") Double limitServerCpuS, @JsonProperty("compiler_share") double compilerShare,
        @JsonProperty("limit_compiler_share") double limitCompilerShare, @JsonInclude(JsonInclude.Include.NON_EMPTY) String note) {
    private static final double HALF = 0.5;
    private static final double NEARLY_ALL = 0.99;

    /** The result of two sides. */
    static Result of(String scenario, String unit, String against, int connections, Totals product, Totals limit) {
        Double perS = product.perSecond();
        Double limitPerS = limit.perSecond();
        return new Result(scenario, perS == null || limitPerS == null || limitPerS == 0 ? null : (Double) (perS / limitPerS), perS,
                limitPerS, unit, against, connections, product.operations(),
                product.operations() == 0 ? null : (Double) ((double) product.items() / product.operations()),
                product.latencies().percentileMillis(HALF), product.latencies().percentileMillis(NEARLY_ALL),
                limit.latencies().percentileMillis(HALF), limit.latencies().percentileMillis(NEARLY_ALL),
                product.perThousand(product.usage().serverCpu()), product.perThousand(product.usage().databaseCpu()),
                product.perThousand(product.usage().clientCpu()), limit.perThousand(limit.usage().databaseCpu()),
                limit.perThousand(limit.usage().clientCpu()), perOperation(product), perOperation(limit),
                limit.perThousand(limit.usage().serverCpu()), product.usage().compilerShare(), limit.usage().compilerShare(), "");
    }

    private static Double perOperation(Totals side) {
        return side.operations() == 0 ? null : (Double) ((double) side.usage().walBytes() / side.operations());
    }

    /** Whether the JIT compilers were quiet on both sides. */
    boolean isQuiet() {
        return Math.max(compilerShare, limitCompilerShare) <= WarmUp.QUIET;
    }

    /** The product's median duration divided by the limit's, or null. */
    Double timesLimitP50() {
        return p50Ms == null || limitP50Ms == null ? null : (Double) (p50Ms / limitP50Ms);
    }

    /** The same result without a ratio, for a fixed rate. */
    Result withoutRatio() {
        return new Result(scenario, null, perS, limitPerS, unit, against, connections, operations, itemsPerOperation, p50Ms, p99Ms,
                limitP50Ms, limitP99Ms, serverCpuS, databaseCpuS, clientCpuS, limitDatabaseCpuS, limitClientCpuS, walBytes,
                limitWalBytes, limitServerCpuS, compilerShare, limitCompilerShare, note);
    }

    Result withNote(String text) {
        return new Result(scenario, ratio, perS, limitPerS, unit, against, connections, operations, itemsPerOperation, p50Ms, p99Ms,
                limitP50Ms, limitP99Ms, serverCpuS, databaseCpuS, clientCpuS, limitDatabaseCpuS, limitClientCpuS, walBytes,
                limitWalBytes, limitServerCpuS, compilerShare, limitCompilerShare, text);
    }
}

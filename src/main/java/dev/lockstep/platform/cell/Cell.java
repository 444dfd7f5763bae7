package dev.lockstep.platform.cell;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import jakarta.enterprise.context.spi.Contextual;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * A schema with everything of Lockstep, which the tenants of the cell use. The first one is {@code LOCKSTEP_SCHEMA}: it has the default tenant
 * and all tenants that are not assigned to another.
 */
public final class Cell {
    private static volatile List<Cell> all = List.of(new Cell(Settings.of(Map.of()).text(Setting.SCHEMA)));
    private static final ThreadLocal<Cell> CURRENT = new ThreadLocal<>();
    /** Null until this server has read it. */
    private static volatile Map<UUID, String> assigned;

    private final String name;
    private final Map<Contextual<?>, Object> beans = new ConcurrentHashMap<>();

    private Cell(String name) {
        this.name = name;
    }

    /** Reads the settings before there is injection. Invalid values are reported later, when all settings are checked. */
    static void configure(Config config) {
        all = names(setting -> Settings.text(setting, config)).map(Cell::new).toList();
    }

    /** The schemas that the settings name, beginning with that of the first cell. */
    public static Stream<String> names(Function<Setting, String> settings) {
        return Stream.concat(Stream.of(settings.apply(Setting.SCHEMA)), names(settings.apply(Setting.CELLS))).distinct();
    }

    private static Stream<String> names(String list) {
        return Arrays.stream(list.split(",")).map(String::trim).filter(name -> !name.isEmpty());
    }

    /** All cells of this server; the first one has the default tenant. */
    public static List<Cell> all() {
        return all;
    }

    public static Cell first() {
        return all.get(0);
    }

    public static boolean areSeveral() {
        return all.size() > 1;
    }

    /** @throws IllegalStateException if the thread works for no cell */
    public static Cell current() {
        Cell cell = areSeveral() ? CURRENT.get() : first();
        if (cell == null) {
            throw new IllegalStateException("this thread works for no cell");
        }
        return cell;
    }

    /** The name of the thread's cell, for metrics; empty without one. */
    public static String label() {
        return isBound() ? current().name : "";
    }

    static boolean isBound() {
        return !areSeveral() || CURRENT.get() != null;
    }

    /** @throws Refusal not_found if this server has no such cell */
    public static Cell named(String name) {
        return find(name).orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "this server has no cell " + name + "; LOCKSTEP_CELLS lists them"));
    }

    static Optional<Cell> find(String name) {
        return all.stream().filter(cell -> cell.name.equals(name)).findFirst();
    }

    /**
     * The cell of a tenant.
     *
     * @throws Refusal retry if this server does not have it, because others were configured earlier, or does not know it yet. What the tenant
     *     stored in the first cell instead would be lost to it
     */
    public static Cell of(UUID tenant) {
        if (tenant.equals(Caller.DEFAULT_TENANT)) {
            return first();
        }
        Map<UUID, String> known = assigned;
        if (known == null) {
            throw new Refusal(ErrorCode.RETRY, "this server has not read yet which cell the tenant is in");
        }
        String name = known.get(tenant);
        return name == null ? first()
            : find(name).orElseThrow(() -> new Refusal(ErrorCode.RETRY, "this server does not have the tenant's cell " + name + "; try another one"));
    }

    /** Some tenants, or all but these. */
    public record Tenants(List<UUID> listed, boolean areExcluded) {
    }

    /** The tenants that are known to work in this cell. The default tenant may work in each. */
    public Tenants tenants() {
        Map<UUID, String> known = assigned;
        if (known != null && isFirst()) {
            return new Tenants(List.copyOf(known.keySet()), true);
        }
        Stream<UUID> here = known == null ? Stream.of() : known.keySet().stream().filter(tenant -> known.get(tenant).equals(name));
        return new Tenants(Stream.concat(Stream.of(Caller.DEFAULT_TENANT), here).toList(), false);
    }

    static Map<UUID, String> assigned() {
        return assigned;
    }

    static void assign(Map<UUID, String> cells) {
        assigned = cells;
    }

    /** The schema, which is also the name. */
    public String name() {
        return name;
    }

    public boolean isFirst() {
        return this == first();
    }

    /** Makes this thread work for the cell until {@link #leave}. */
    public void enter() {
        if (areSeveral()) {
            CURRENT.set(this);
        }
    }

    /** Makes this thread work for no cell. */
    public static void leave() {
        if (areSeveral()) {
            CURRENT.remove();
        }
    }

    /** Runs code for the cell. Afterwards the thread works for the one before. */
    public <T> T call(Supplier<T> code) {
        Cell before = CURRENT.get();
        enter();
        try {
            return code.get();
        } finally {
            leave();
            if (before != null) {
                before.enter();
            }
        }
    }

    /** Runs code for the cell. Afterwards the thread works for the one before. */
    public void run(Runnable code) {
        call(() -> {
            code.run();
            return null;
        });
    }

    /** Makes code that runs later, in any thread, run for the cell of this thread. */
    public static Runnable bind(Runnable later) {
        Cell cell = CURRENT.get();
        return cell == null ? later : () -> cell.run(later);
    }

    /** Makes a value that is read later, in any thread, be that of this thread's cell. */
    public static <T> Supplier<T> bound(Supplier<T> later) {
        Cell cell = CURRENT.get();
        return cell == null ? later : () -> cell.call(later);
    }

    /** Returns the cell's instance of a bean, and creates it with the supplier the first time. Null if the supplier returns null. */
    Object bean(Contextual<?> bean, Supplier<?> creation) {
        Object known = beans.get(bean);
        return known != null ? known : create(bean, creation);
    }

    private synchronized Object create(Contextual<?> bean, Supplier<?> creation) {
        Object instance = beans.get(bean);
        if (instance == null) {
            // not computeIfAbsent: the bean may create others
            instance = creation.get();
            if (instance != null) {
                beans.put(bean, instance);
            }
        }
        return instance;
    }

    @Override
    public String toString() {
        return name;
    }
}

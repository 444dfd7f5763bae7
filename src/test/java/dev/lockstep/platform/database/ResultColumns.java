package dev.lockstep.platform.database;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Follows the stars in the result of a statement, through its subqueries, to the tables whose columns they stand for. */
final class ResultColumns {
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|[\\w.]+\\*?|\\S");
    private static final Set<String> BEFORE_ITEM = Set.of("select", "returning", "distinct", ",");
    private static final Set<String> BEFORE_SOURCE = Set.of("from", "join", "lateral", "update", "into", "using", ",");

    /** A word, or what stands in parentheses. */
    private record Part(String word, List<Part> inside) {
    }

    private ResultColumns() {
    }

    /** The tables of which a new column would appear in the result. */
    static Set<String> followAllOf(String sql) {
        List<List<Part>> open = new ArrayList<>(List.of(new ArrayList<>()));
        TOKEN.matcher(sql.replaceAll("--.*", "")).results().map(token -> token.group()).forEach(word -> {
            if (word.equals("(")) {
                Part group = new Part(word, new ArrayList<>());
                open.get(0).add(group);
                open.add(0, group.inside());
            } else if (word.equals(")") && open.size() > 1) {
                open.remove(0);
            } else {
                open.get(0).add(new Part(word, List.of()));
            }
        });
        return tables(open.get(open.size() - 1), Map.of());
    }

    private static Set<String> tables(List<Part> query, Map<String, Set<String>> outer) {
        Map<String, Set<String>> named = new HashMap<>(outer);
        Set<String> ofAllSources = new TreeSet<>();
        List<String> stars = new ArrayList<>();
        Set<String> found = new TreeSet<>();
        boolean isInserted = false;
        for (int i = 0; i < query.size(); i++) {
            Part part = query.get(i);
            String before = word(query, i - 1);
            Set<String> tables = part.word().matches("lockstep\\.\\w+") && (!word(query, i + 1).equals("(") || before.equals("into"))
                ? Set.of(part.word()) : part.word().equals("(") ? tables(part.inside(), named) : named.getOrDefault(part.word(), Set.of());
            if (part.word().equals("insert") || part.word().equals("returning")) {
                isInserted = part.word().equals("insert");
            } else if (part.word().matches("(\\w+\\.)?\\*") && BEFORE_ITEM.contains(before) && !isInserted) {
                stars.add(part.word());
            } else if (part.word().equals("(") && (before.equals("as") || before.equals("materialized"))) {
                named.put(word(query, i - (before.equals("as") ? 2 : 3)), tables);
            } else if (part.word().equals("(") && (i == 0 || before.equals("all") || before.equals("union"))) {
                found.addAll(tables);
            } else if (BEFORE_SOURCE.contains(before) && !tables.isEmpty()) {
                ofAllSources.addAll(tables);
                named.put(word(query, word(query, i + 1).equals("as") ? i + 2 : i + 1), tables);
            }
        }
        stars.forEach(star -> found.addAll(star.equals("*") ? ofAllSources : named.getOrDefault(star.replace(".*", ""), Set.of())));
        return found;
    }

    private static String word(List<Part> query, int index) {
        return index < 0 || index >= query.size() ? "" : query.get(index).word();
    }
}

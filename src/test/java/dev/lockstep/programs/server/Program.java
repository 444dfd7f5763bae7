package dev.lockstep.programs.server;

import dev.lockstep.programs.server.app.Entry;
import dev.lockstep.programs.server.app.Statement;
import dev.lockstep.programs.server.app.Word;
import java.util.ArrayList;
import java.util.List;

/** A small program, and what calls it. */
record Program(Entry entry, List<Statement> body) {
    static Program of(Entry entry, String text) {
        return new Program(entry, Statement.parse(text));
    }

    /** The programs that lack one of its statements. */
    List<Program> shorter() {
        return shorter(body).stream().map(fewer -> new Program(entry, fewer)).toList();
    }

    private static List<List<Statement>> shorter(List<Statement> statements) {
        List<List<Statement>> all = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            all.add(replaced(statements, i, List.of()));
            if (statement.word() != Word.TWINS) {
                for (List<Statement> fewer : shorter(statement.body())) {
                    all.add(replaced(statements, i, List.of(new Statement(statement.word(), fewer))));
                }
            }
        }
        return all;
    }

    private static List<Statement> replaced(List<Statement> statements, int place, List<Statement> others) {
        List<Statement> copy = new ArrayList<>(statements);
        copy.remove(place);
        copy.addAll(place, others);
        return copy;
    }

    @Override
    public String toString() {
        return "// " + entry + ": " + Statement.text(body) + "\n" + Statement.code(body);
    }
}

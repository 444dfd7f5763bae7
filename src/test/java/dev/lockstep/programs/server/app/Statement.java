package dev.lockstep.programs.server.app;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A part of a program. As text, it is a word and maybe a body: {@code required { twins { jdbc apply } throw }}. */
public record Statement(Word word, List<Statement> body) {
    public static Statement of(Word word) {
        return new Statement(word, List.of());
    }

    public static List<Statement> parse(String text) {
        return parse(List.of(text.strip().split("\\s+")).iterator());
    }

    private static List<Statement> parse(Iterator<String> tokens) {
        List<Statement> statements = new ArrayList<>();
        while (tokens.hasNext()) {
            String token = tokens.next();
            if (token.equals("}") || token.isEmpty()) {
                break;
            }
            statements.add(token.equals("{") ? new Statement(statements.remove(statements.size() - 1).word, parse(tokens))
                : of(Word.valueOf(token.toUpperCase(Locale.ROOT))));
        }
        return statements;
    }

    public static String text(List<Statement> statements) {
        return statements.stream().map(one -> one.word.name().toLowerCase(Locale.ROOT)
            + (one.body.isEmpty() ? "" : " { " + text(one.body) + " }")).collect(Collectors.joining(" "));
    }

    public static String code(List<Statement> statements) {
        return statements.stream().map(Statement::code).collect(Collectors.joining());
    }

    private String code() {
        if (word == Word.TWINS) {
            return code(body).strip().replace('\n', ' ') + "\n";
        }
        return word.opening + "\n" + (word.closing.isEmpty() ? "" : code(body).indent(4) + word.closing + "\n");
    }
}

package dev.lockstep.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds every state that the queue may be in. Where the manual allows two outcomes, the model asks {@link Model#either}, and both answers
 * are followed until the server contradicts one. The server is wrong when no state is left.
 */
final class Judge {
    private final List<Consumer<Model>> facts = new ArrayList<>();
    private List<Model> states = List.of(new Model(List.of()));

    /** The server did something that the model forbids. */
    static final class Disagreement extends RuntimeException {
        Disagreement(String why) {
            super(why, null, false, false);
        }
    }

    static void require(boolean holds, String otherwise, Object... values) {
        if (!holds) {
            throw new Disagreement(otherwise.formatted(values));
        }
    }

    /** Tells the model what happened. The code runs again for other outcomes, so it may use nothing but the model and constants. */
    void tell(Consumer<Model> fact) {
        facts.add(fact.andThen(Model::tidy));
        List<Model> left = new ArrayList<>();
        Deque<Model> untold = new ArrayDeque<>(states);
        Disagreement first = null;
        while (!untold.isEmpty()) {
            Model state = untold.remove();
            int chosen = state.choices.size();
            try {
                while (state.factsKnown < facts.size()) {
                    facts.get(state.factsKnown++).accept(state);
                }
                left.add(state);
            } catch (Disagreement e) {
                first = first == null ? new Disagreement(e.getMessage() + "\n" + state) : first;
            }
            for (int i = chosen; i < state.choices.size(); i++) {
                List<Boolean> other = new ArrayList<>(state.choices.subList(0, i));
                other.add(true);
                untold.add(new Model(other));
            }
        }
        if (left.isEmpty()) {
            throw first;
        }
        Set<String> distinct = new HashSet<>();
        states = left.size() == 1 ? left : left.stream().filter(state -> distinct.add(state.toString())).toList();
    }

    /** Tells the model what two threads did at once. The facts of each keep their order. */
    void tellInAnyOrder(List<Consumer<Model>> some, List<Consumer<Model>> others) {
        tell(model -> {
            Deque<Consumer<Model>> first = new ArrayDeque<>(some);
            Deque<Consumer<Model>> second = new ArrayDeque<>(others);
            while (!first.isEmpty() || !second.isEmpty()) {
                (first.isEmpty() || !second.isEmpty() && model.either() ? second : first).remove().accept(model);
                model.tidy();
            }
        });
    }

    /** One of the states, to choose an action that makes sense. */
    Model guess() {
        return states.get(0);
    }

    boolean isSure(Predicate<Model> that) {
        return states.stream().allMatch(that);
    }
}

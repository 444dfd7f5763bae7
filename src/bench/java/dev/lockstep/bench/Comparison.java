package dev.lockstep.bench;

/** The two sides of a scenario: the product, and what it is compared with. */
interface Comparison {

    /** The unit of the result, such as messages, steps or calls. */
    String unit();

    /** The name of the other side, such as the limit or a smaller case. */
    default String against() {
        return "limit";
    }

    /** Creates what both sides need. */
    default void prepare(Bench bench) throws Exception {
        // most sides need nothing
    }

    /** Creates a worker of the product's side. Numbers start at 0. */
    Worker product(Bench bench, int number) throws Exception;

    /** Creates a worker of the other side. Null if there is no other side. */
    Worker limit(Bench bench, int number) throws Exception;
}

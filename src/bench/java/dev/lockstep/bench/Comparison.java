package dev.lockstep.bench;

/** The two sides of a scenario: the product, and what it is compared with. */
interface Comparison {

    /** The unit of the result, such as messages, steps or calls. */
    String unit();

    /** Creates what both sides need. */
    void prepare(Bench bench) throws Exception;

    /** Creates a worker of the product's side. Numbers start at 0. */
    Worker product(Bench bench, int number) throws Exception;

    /** Creates a worker of the other side. */
    Worker limit(Bench bench, int number) throws Exception;
}

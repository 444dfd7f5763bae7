/**
 * The benchmark ({@code mvn -Pbench verify}; docs/benchmark.md). It compares the product over HTTP with the most that its database can
 * do, in alternating slices of one run.
 */
package dev.lockstep.bench;

/**
 * Shows queues, partitions and messages, and searches them.
 *
 * <p>Owns no table. Reads lock nothing, show one moment, and are limited in size. Figures are sums over partitions and cursors: no stored
 * message is counted.
 */
package dev.lockstep.browse;

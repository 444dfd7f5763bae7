/**
 * The consumer: its threads, leases, prefetches and acks. It knows neither HTTP nor JSON, and reaches the server through
 * {@code ConsumerCalls}.
 */
package dev.lockstep.client.internal.consumer;

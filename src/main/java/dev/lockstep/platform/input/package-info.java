/**
 * Input that a route does not use. No call succeeds at something else in silence: each parser checks an object against its
 * {@code KnownNames}, the response names the rest in {@code Warnings}, and a {@code Destructive} route refuses what would narrow it.
 */
package dev.lockstep.platform.input;

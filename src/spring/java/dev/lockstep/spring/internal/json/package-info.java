/** Converts payloads with the application's Jackson 2 or 3, and notices what a conversion would lose. */
package dev.lockstep.spring.internal.json;

/** A random test in real time, which checks that jobs move. It uses only public calls, so the nodes keep all their hints. */
package dev.lockstep.progress;

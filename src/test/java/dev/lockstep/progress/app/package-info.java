/** The application that runs the handlers and message-driven beans of the progress test. */
package dev.lockstep.progress.app;

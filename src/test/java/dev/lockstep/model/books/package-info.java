/** An application beside Lockstep whose handlers and message-driven beans book jobs, and debit accounts that Hibernate caches. */
package dev.lockstep.model.books;

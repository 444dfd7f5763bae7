/**
 * The filters of consumer groups, in plain Java. {@link dev.lockstep.filter.MessageFilter} is all that deliveries know of them, so another
 * syntax needs only its parser. A filter never becomes SQL.
 */
package dev.lockstep.filter;

/** An application with the habits of existing ones. It knows neither Lockstep nor its server. {@code BrokerComparison} runs it. */
package dev.lockstep.jms.habits;

/**
 * What consumers and operators say of messages: acks, failures, dead letters, and skip, retry and release.
 *
 * <p>A dead letter is committed together with the cursor that moves past its message. Why a message failed is written with the cursor that
 * releases it. Nothing removes that when the message succeeds: its offset says whether it still counts.
 *
 * <p>Acks wait for a cursor, and lock no partition. In a batch they wait only for a moment.
 */
package dev.lockstep.ack;

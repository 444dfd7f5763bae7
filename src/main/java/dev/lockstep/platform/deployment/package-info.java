/**
 * Asks the server about its applications, where Jakarta EE has no API. It calls public methods by reflection, because each server lacks the
 * classes of the other.
 */
package dev.lockstep.platform.deployment;

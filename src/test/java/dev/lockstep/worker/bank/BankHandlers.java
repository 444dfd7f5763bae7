package dev.lockstep.worker.bank;

import dev.lockstep.worker.spi.HandlerDeployment;
import jakarta.enterprise.context.ApplicationScoped;

/** Starts and stops the bank's handlers. */
@ApplicationScoped
public class BankHandlers extends HandlerDeployment {
}

package dev.lockstep.consumer.server;

import jakarta.ejb.AfterBegin;
import jakarta.ejb.Stateful;

/** Fails if two jobs use it in one transaction. */
@Stateful
public class Basket {
    private boolean isFull;

    @AfterBegin
    void empty() {
        isFull = false;
    }

    public void add() throws Exception {
        if (isFull) {
            throw new Exception("an earlier job has filled the basket");
        }
        isFull = true;
    }
}

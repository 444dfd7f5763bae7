package dev.lockstep.peak;

import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;

/** An EJB timer with the defaults, which make it persistent. Payara Micro keeps such timers in Hazelcast. */
@Singleton
public class PlainSchedule {
    static final String LINE = "The plain schedule has run";

    @Schedule(hour = "*", minute = "*", second = "*/5")
    public void run() {
        System.out.println(LINE);
    }
}

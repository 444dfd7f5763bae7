package org.springframework.samples.lockstep;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.worker.spi.QueueDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** An application in a package like that of Spring's own samples. */
public class SampleBeans {
    /** Says nothing of the listener. */
    public interface Reminders {
    }

    @QueueDefinition(name = "${queue}-sent")
    static class Mails implements Reminders {
        @LockstepListener(queue = "${queue}", group = "g")
        void send(String text) {
        }
    }

    @Bean
    @Lazy
    Reminders reminders() {
        return new Mails();
    }
}

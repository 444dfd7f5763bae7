package trial;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.spring.LockstepListener;
import dev.lockstep.step.Json;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Scheduled;
import org.mockito.Mockito;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** A test replaces the client of an application that has a schedule with a mock. */
@EnableAutoConfiguration
@Scheduled(name = "nightly", everySeconds = 86_400)
public class SpringMockedClient {
    @Bean
    static LockstepClient client() {
        LockstepClient client = Mockito.mock(LockstepClient.class);
        Mockito.when(client.configure(Mockito.any(), Mockito.any())).thenReturn(new Json("{}"));
        return client;
    }

    @LockstepListener(queue = "reports")
    public void report(Message run) {
    }

    public static void main(String[] args) {
        try (ConfigurableApplicationContext app =
                SpringApplication.run(SpringMockedClient.class, "--lockstep.listener.auto-startup=false")) {
            Mockito.verify(app.getBean(LockstepClient.class), Mockito.atLeastOnce())
                .declareSchedule(Mockito.eq("nightly"), Mockito.any(), Mockito.any(), Mockito.any(), Mockito.any());
            System.out.println("= started, and the schedule is saved");
        }
    }
}

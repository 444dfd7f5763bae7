package programs;

import dev.lockstep.spring.LockstepListener;
import dev.lockstep.spring.LockstepTemplate;
import dev.lockstep.worker.spi.QueueDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.annotation.Transactional;

@EnableAutoConfiguration
@QueueDefinition(name = "${RESULT}")
@QueueDefinition(name = "${RESULT}-in")
public class SpringProgram {
    private static final String RESULT = System.getenv("RESULT");

    private final LockstepTemplate lockstep;

    SpringProgram(LockstepTemplate lockstep) {
        this.lockstep = lockstep;
    }

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context =
                SpringApplication.run(SpringProgram.class, "--lockstep.url=${SERVERS}", "--spring.datasource.url=${DATABASE}")) {
            Numbers.read(context.getBean(SpringProgram.class)::send);
        }
    }

    @Transactional
    public void send(int number) {
        lockstep.push(RESULT + "-in", number);
    }

    @LockstepListener(queue = "${RESULT}-in", group = "g", retryDelay = "10ms")
    public void forward(int number) {
        lockstep.push(RESULT, number);
        if (Numbers.fails(RESULT, number)) {
            throw new IllegalStateException("this attempt fails on purpose");
        }
    }
}

package listeners;

import java.util.Scanner;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.retry.annotation.EnableRetry;

/** Each line of the standard input shuts the application down, and starts it again with the arguments of that line. */
@SpringBootApplication
@EnableRetry
public class InterruptedListeners {
    public static void main(String[] arguments) throws Exception {
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            String line = input.nextLine();
            try (ConfigurableApplicationContext context = SpringApplication.run(InterruptedListeners.class, line.split(" "))) {
                // classes are loaded before a timeout counts
                context.getBean(Exports.class).export("first-" + UUID.randomUUID());
                System.out.println("started");
                input.hasNextLine();
            }
        }
    }
}

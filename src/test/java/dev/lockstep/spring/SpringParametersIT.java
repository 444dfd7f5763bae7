package dev.lockstep.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Step;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.Mode;
import jakarta.validation.Valid;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.context.support.StaticMessageSource;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.messaging.support.MessageHeaderAccessor;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;
import org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean;

/** Listeners that take Spring's own {@link Message}, or ask for validation. */
class SpringParametersIT extends OnSharedServer {
    private static final String INVALID = "the payload is invalid: amount: must be greater than 0";

    interface Strict {
    }

    record Payment(@Positive long amount) {
    }

    record Account(@Pattern(regexp = "DE.*", message = "${validatedValue} is foreign", groups = Strict.class) String iban,
                   @Positive(message = "is overdrawn", groups = Strict.class) int balance, @Positive int unchecked,
                   Map<String, @Positive(groups = Strict.class) Integer> limits) {
    }

    static class Recording {
        private final List<String> calls = new CopyOnWriteArrayList<>();

        void add(Object call) {
            calls.add(call.toString());
        }

        List<String> calls() {
            return calls;
        }
    }

    static class One extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void pay(Message<Payment> message, dev.lockstep.worker.spi.Message own) {
            MessageHeaders headers = message.getHeaders();
            add(message.getPayload().amount() + " " + headers.get("region") + " " + own.id().equals(headers.getId()) + " "
                + (own.createdAt().toEpochMilli() == headers.getTimestamp()));
        }
    }

    static class Beside extends Recording {
        @LockstepListener(queue = "${queue}", group = "g", mode = Mode.REGULAR)
        void pay(@Payload Payment payment, Message<?> message, MessageHeaders headers, @Headers MessageHeaders annotated,
                 MessageHeaderAccessor accessor) {
            add(List.of(payment.amount(), message.getPayload(), headers.get("region"), annotated.get("region"),
                accessor.getHeader("region")));
        }
    }

    static class Many extends Recording {
        @LockstepListener(queue = "${queue}", group = "g", messagesPerTransaction = "16")
        void pay(List<? extends Message<Payment>> messages) {
            add(messages.stream().map(message -> message.getPayload().amount() + " " + message.getHeaders().get("region")).toList());
        }
    }

    static class RegularList {
        @LockstepListener(queue = "${queue}", mode = Mode.REGULAR)
        void pay(List<Message<Payment>> messages) {
        }
    }

    static class InASet {
        @LockstepListener(queue = "${queue}")
        void pay(Set<Message<Payment>> messages) {
        }
    }

    static class Checking extends Recording {
        @LockstepListener(queue = "${queue}", group = "payload")
        void payload(@Valid Payment payment) {
            add("payload " + payment.amount());
        }

        @LockstepListener(queue = "${queue}", group = "regular", mode = Mode.REGULAR)
        void regular(@Validated @Payload Payment payment) {
            add("regular " + payment.amount());
        }

        @LockstepListener(queue = "${queue}", group = "message")
        void message(@Valid Message<Payment> message) {
            add("message " + message.getPayload().amount());
        }

        @LockstepListener(queue = "${queue}", group = "inside")
        void inside(Message<@Valid Payment> message) {
            add("inside " + message.getPayload().amount());
        }

        @LockstepListener(queue = "${queue}", group = "list", messagesPerTransaction = "16")
        void list(@Valid List<Payment> payments) {
            payments.forEach(payment -> add("list " + payment.amount()));
        }

        @LockstepListener(queue = "${queue}", group = "elements", messagesPerTransaction = "16")
        void elements(List<@Valid Payment> payments) {
            payments.forEach(payment -> add("elements " + payment.amount()));
        }

        @LockstepListener(queue = "${queue}", group = "messages", messagesPerTransaction = "16")
        void messages(List<Message<@Valid Payment>> messages) {
            messages.forEach(message -> add("messages " + message.getPayload().amount()));
        }

        @LockstepListener(queue = "${queue}", group = "g")
        void unchecked(Payment payment) {
            add("g " + payment.amount());
        }
    }

    static class WholeArrays extends Recording {
        @LockstepListener(queue = "${queue}", group = "g", messagesPerTransaction = "16")
        void pay(List<@Valid Payment> payments) {
            add(payments.size());
        }
    }

    static class Grouped extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void open(@Validated(Strict.class) Account account) {
            add(account.iban());
        }
    }

    @Validated(Strict.class)
    static class GroupedByClass extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        public void open(@Valid Account account) {
            add(account.iban());
        }
    }

    @Validated
    static class ValidatedTwice {
        @LockstepListener(queue = "${queue}", group = "g")
        public void pay(Message<@Valid Payment> message) {
        }
    }

    static class Paying extends Recording {
        @LockstepListener(queue = "${queue}", group = "g")
        void pay(@Valid Payment payment, @Validated Message<Payment> message) {
            add(payment.amount());
        }
    }

    static class Plain {
        @LockstepListener(queue = "${queue}", group = "g")
        void run(int payload) {
        }
    }

    static class ValidatedText {
        @LockstepListener(queue = "${queue}")
        void run(@Validated String payload) {
        }
    }

    public static class SmallApplication implements Runnable {
        @Override
        public void run() {
            TestQueue queue = new TestQueue();
            Application application = new Application().with("queue", queue.name()).using("Jackson");
            try (ConfigurableApplicationContext context = application.start(Plain.class)) {
                Application.push(context, queue.name(), 1);
                context.getBean(LockstepClient.class).apply(new Step().push(queue.name(), 2));
                await().atMost(Duration.ofMinutes(1)).until(() -> queue.total() == 2 && queue.depth("g") == 0);
                assertEquals(List.of(), queue.deadLetters());
            }
            application.assertRefused("spring-boot-starter-validation", ValidatedText.class);
        }
    }

    private final TestQueue queue = new TestQueue();
    private final Application application = new Application().with("queue", queue.name()).using("Jackson");

    private List<String> callsOf(Class<? extends Recording> listener) {
        try (ConfigurableApplicationContext context = application.start(listener)) {
            await().until(() -> queue.depth("g") == 0);
            return context.getBean(listener).calls();
        }
    }

    private void addValidator(String name, boolean isPrimary, Supplier<Validator> validator) {
        application.initializedBy(context -> ((GenericApplicationContext) context)
            .registerBean(name, Validator.class, validator, definition -> definition.setPrimary(isPrimary)));
    }

    private List<String> errors() {
        return queue.deadLetters().stream().map(letter -> letter.path("errorMessage").asText()).sorted().toList();
    }

    @SpringTest
    void aListenerMayTakeSpringsMessage() {
        queue.configure("retryLimit", 0);
        queue.push(new Payment(1), "headers", Map.of("region", "north", "id", "mine"));
        queue.push("no payment");
        queue.push(new Payment(2));
        assertEquals(List.of("1 north true true", "2 null true true"), callsOf(One.class));
        assertEquals(1, errors().size());
        queue.push(new Payment(3), "headers", Map.of("region", "south"));
        assertEquals(List.of("[3, {amount=3}, south, south, south]"), callsOf(Beside.class));
    }

    @SpringTest
    void orAListOfThem() {
        queue.push(new Payment(1), "headers", Map.of("region", "north"));
        queue.push(new Payment(2), "headers", Map.of("region", "south"));
        assertEquals(List.of("[1 north, 2 south]"), callsOf(Many.class));
        application.assertRefused("in regular mode it gets one message at a time", RegularList.class);
        application.assertRefused("take a Message<T> or a List<Message<T>>", InASet.class);
    }

    @SpringTest
    void anInvalidPayloadBecomesADeadLetterThatNamesTheViolation() {
        List<String> groups = List.of("payload", "regular", "message", "inside", "list", "elements", "messages");
        queue.pushAll(List.of(new Payment(1), new Payment(0), new Payment(2)));
        try (ConfigurableApplicationContext context = application.using("Validation").start(Checking.class)) {
            await().until(() -> queue.depth("g") == 0 && groups.stream().allMatch(group -> queue.depth(group) == 0));
            List<String> calls = context.getBean(Checking.class).calls();
            for (String group : groups) {
                assertEquals(List.of(group + " 1", group + " 2"), calls.stream().filter(call -> call.startsWith(group + " ")).toList());
            }
            assertEquals(List.of("g 1", "g 0", "g 2"), calls.stream().filter(call -> call.startsWith("g ")).toList());
            assertEquals(groups.stream().map(group -> INVALID).toList(), errors());
        }
    }

    @SpringTest
    void soDoesAnArrayWithAnInvalidElement() {
        queue.pushAll(List.of(List.of(new Payment(1), new Payment(0)), List.of(new Payment(1), new Payment(2))));
        application.using("Validation");
        assertEquals(List.of("2"), callsOf(WholeArrays.class));
        assertEquals(List.of(INVALID.replace("amount", "[1].amount")), errors());
    }

    @SpringTest
    void groupsApplyAndTheErrorQuotesNoValue() {
        application.using("Validation");
        for (Class<? extends Recording> listener : List.of(Grouped.class, GroupedByClass.class)) {
            queue.pushAll(List.of(new Account("DE1", 1, 0, Map.of()), new Account("secret", -5, 0, Map.of("secret", -1))));
            assertEquals(List.of("DE1"), callsOf(listener));
        }
        String error = "the payload is invalid: balance: is overdrawn; iban: violates @Pattern; limits[*]: must be greater than 0";
        assertEquals(List.of(error, error), errors());
    }

    @SpringTest
    void norDoesItWithAMessageOfTheApplicationsBundle() {
        StaticMessageSource bundle = new StaticMessageSource();
        bundle.addMessage("jakarta.validation.constraints.Positive.message", Locale.getDefault(), "is ${-validatedValue} too low");
        addValidator("translating", false, () -> {
            LocalValidatorFactoryBean validator = new LocalValidatorFactoryBean();
            validator.setValidationMessageSource(bundle);
            return validator;
        });
        queue.push(new Payment(-4711));
        assertEquals(List.of(), callsOf(Paying.class));
        assertEquals(List.of("the payload is invalid: amount: violates @Positive"), errors());
    }

    @SpringTest
    void withoutAValidatorItDoesNotStart() {
        application.assertRefused("Add spring-boot-starter-validation", Paying.class);
    }

    /** Spring MVC registers such a bean if the application has only the API of Bean Validation. */
    @SpringTest
    void aValidatorWithoutAProviderCountsAsNone() {
        addValidator("mvcValidator", false, () -> {
            OptionalValidatorFactoryBean validator = new OptionalValidatorFactoryBean();
            validator.setValidationProviderResolver(List::of);
            return validator;
        });
        application.assertRefused("Add spring-boot-starter-validation", Paying.class);
    }

    @SpringTest
    void ofSeveralValidatorsItTakesThePrimaryOneOrDoesNotStart() {
        addValidator("first", false, LocalValidatorFactoryBean::new);
        addValidator("second", false, LocalValidatorFactoryBean::new);
        application.assertRefused("[first, second]. Mark one as @Primary", Paying.class);

        addValidator("third", true, () -> Validation.buildDefaultValidatorFactory().getValidator());
        queue.pushAll(List.of(new Payment(0), new Payment(1)));
        try (Output output = new Output()) {
            assertEquals(List.of("1"), callsOf(Paying.class));
            assertEquals(List.of(), output.linesWith("The listener "));
        }
        assertEquals(List.of(INVALID), errors());
    }

    @SpringTest
    void aValidatedClassThatCannotLookIntoAMessageStartsAndLosesNothing() {
        queue.configure("retryLimit", 0);
        queue.push(new Payment(1));
        application.using("Validation");
        try (Output output = new Output(); ConfigurableApplicationContext context = application.start(ValidatedTwice.class)) {
            await().until(() -> queue.depth("g") == 0);
            output.assertOneWarning("Put @Valid before the parameter");
        }
        assertEquals(List.of(true), errors().stream().map(error -> error.contains("No value extractor")).toList());
    }

    @SpringTest(BootVersion.FOUR)
    void otherListenersNeedNoneOfTheseLibraries() throws Exception {
        BootVersion.runWithout("spring-messaging|.*validat|kotlin|opentelemetry|micrometer-tracing", SmallApplication.class);
    }
}

package dev.lockstep.spring.kotlin

import dev.lockstep.spring.LockstepListener
import dev.lockstep.worker.spi.HandlerResult
import dev.lockstep.worker.spi.Mode
import jakarta.validation.Valid
import jakarta.validation.constraints.DecimalMin
import jakarta.validation.constraints.Pattern
import jakarta.validation.constraints.Positive
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList
import java.util.function.Supplier
import org.hibernate.validator.constraints.CreditCardNumber
import org.hibernate.validator.constraints.LuhnCheck
import org.hibernate.validator.constraints.Mod10Check
import org.hibernate.validator.constraints.Mod11Check
import org.hibernate.validator.constraints.time.DurationMin
import org.springframework.messaging.Message
import org.springframework.messaging.handler.annotation.Header
import org.springframework.transaction.annotation.Transactional

open class Recording : Supplier<List<String>> {
    protected open val calls = CopyOnWriteArrayList<String>()

    override fun get(): List<String> = calls
}

open class Defaults : Recording() {
    @Transactional
    @LockstepListener(queue = "\${queue}", group = "g")
    open fun run(
        payload: String,
        @Header("region") region: String = "eu-$payload",
        @Header("size") size: Int = 7,
        @Header("urgent") urgent: Boolean = true,
        @Header("note") note: String? = "none",
        @Header("day") day: String?,
        @Header("shop", defaultValue = "annotation") shop: String = "kotlin",
    ) {
        check(payload != "fails") { "it fails in $region" }
        calls.add("$region $size $urgent $note $day $shop")
    }
}

class Regular : Recording() {
    @LockstepListener(queue = "\${queue}", group = "g", mode = Mode.REGULAR)
    private fun run(@Header("tenant") tenant: String, @Header("region") region: String = "eu"): HandlerResult {
        calls.add("$tenant $region")
        return HandlerResult.deadLetter("its result counts")
    }
}

class Batches : Recording() {
    @LockstepListener(queue = "\${queue}", group = "g", messagesPerTransaction = "16")
    fun run(messages: List<Message<String>>) {
        calls.add(messages.joinToString { it.payload })
    }
}

class Overloaded : Recording() {
    @JvmOverloads
    @LockstepListener(queue = "\${queue}", group = "g")
    fun run(payload: String, @Header("region") region: String = "eu", @Header("shop") shop: String = "web") {
        calls.add(payload)
    }
}

@JvmInline
value class Region(val name: String)

class WithValueClass : Recording() {
    @LockstepListener(queue = "\${queue}", group = "g")
    fun run(@Header("region") region: Region = Region("eu"), @Header("note") note: String? = "none") {
        calls.add("${region.name} $note")
    }
}

class Payment(@field:Positive var amount: Long = 0)

class Validating : Recording() {
    @LockstepListener(queue = "\${queue}", group = "g", messagesPerTransaction = "16")
    fun pay(@Valid payments: List<Payment>) {
        payments.forEach { calls.add(it.amount.toString()) }
    }
}

// The tests in Java are compiled without Hibernate Validator.
class Card {
    @field:LuhnCheck var luhn = ""
    @field:Mod10Check var mod10 = ""
    @field:Mod11Check var mod11 = ""
    @field:CreditCardNumber var number = ""
    @field:Pattern(regexp = "^\\d{3}$") var code = ""
    @field:DecimalMin("10") var limit = 0
    @field:DurationMin(days = 1) var validity: Duration? = null
}

class Charging : Recording() {
    @LockstepListener(queue = "\${queue}", group = "g")
    fun charge(@Valid card: Card) {
        calls.add(card.number)
    }
}

class Suspending {
    @LockstepListener(queue = "\${queue}")
    suspend fun run(payload: String) = Unit
}

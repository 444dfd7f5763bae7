package dev.lockstep.spring.kotlin

import dev.lockstep.spring.LockstepListener
import dev.lockstep.worker.spi.HandlerResult
import dev.lockstep.worker.spi.Mode
import java.util.concurrent.CopyOnWriteArrayList
import java.util.function.Supplier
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

class Overloaded {
    @JvmOverloads
    @LockstepListener(queue = "\${queue}")
    fun run(payload: String, @Header("region") region: String = "eu") = Unit
}

@JvmInline
value class Region(val name: String)

class WithValueClass {
    @LockstepListener(queue = "\${queue}")
    fun run(@Header("region") region: Region = Region("eu")) = Unit
}

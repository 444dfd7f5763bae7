package dev.lockstep.jms.habits;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Something that a bean has done. */
@Entity
@Table(name = "habit_effect")
public class Effect {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;
    private String habit;
    private String body;

    protected Effect() {
    }

    Effect(String habit, String body) {
        this.habit = habit;
        this.body = body;
    }
}

package dev.lockstep.spring;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/** Hibernate always finds it dirty, because its text and its settings have no {@code equals}. */
@Entity(name = "spring_note")
class Note {
    @Id
    @GeneratedValue
    UUID id;
    String name;
    @Convert(converter = ToColumn.class)
    Text text = new Text();
    @JdbcTypeCode(SqlTypes.JSON)
    Settings settings = new Settings();
    Instant paidAt;
    BigDecimal total;
    Address address = new Address();
    @ElementCollection
    @CollectionTable(name = "spring_note_tag", joinColumns = @JoinColumn(name = "note"))
    Set<String> tags = new HashSet<>();

    @Embeddable
    static class Address {
        String city = "Oslo";
    }

    static class Settings {
        public String theme = "dark";
    }

    static class Text {
        String content = "first";
    }

    public static class ToColumn implements AttributeConverter<Text, String> {
        @Override
        public String convertToDatabaseColumn(Text text) {
            return text.content;
        }

        @Override
        public Text convertToEntityAttribute(String column) {
            Text text = new Text();
            text.content = column;
            return text;
        }
    }
}

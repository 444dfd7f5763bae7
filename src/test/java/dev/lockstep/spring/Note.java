package dev.lockstep.spring;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.util.UUID;

/** Hibernate always finds it dirty, because its text has no {@code equals}. */
@Entity(name = "spring_note")
class Note {
    @Id
    @GeneratedValue
    UUID id;
    String name;
    @Convert(converter = ToColumn.class)
    Text text = new Text();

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

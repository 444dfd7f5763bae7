package dev.lockstep.spring;

import dev.lockstep.testing.TestDatabase;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;
import jakarta.persistence.PreUpdate;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
    @ElementCollection
    @CollectionTable(name = "spring_note_stop", joinColumns = @JoinColumn(name = "note"))
    List<Address> stops = new ArrayList<>();
    @ManyToOne(cascade = CascadeType.PERSIST)
    Row row;
    @OneToOne(mappedBy = "note", cascade = CascadeType.ALL, orphanRemoval = true)
    Seal seal;
    Origin origin = new Origin();
    int updates;

    static void createTables() {
        TestDatabase.ofTestServer().execute("""
            create table if not exists spring_note (id uuid, name text, text text, settings jsonb, paid_at timestamptz, total numeric(9, 2),
                city text, row_id uuid, channel text, source_id uuid, updates int);
            create table if not exists spring_note_tag (note uuid, tags text);
            create table if not exists spring_note_stop (note uuid, city text);
            create table if not exists spring_seal (id uuid, note_id uuid)""");
    }

    /** Like the auditing of Spring Data, which sets {@code @LastModifiedDate} here. */
    @PreUpdate
    void audit() {
        updates++;
    }

    /** It has its id before it is stored, and the note has no column for it. */
    @Entity(name = "spring_seal")
    static class Seal {
        @Id
        UUID id = UUID.randomUUID();
        @OneToOne
        Note note;

        static Seal on(Note note) {
            Seal seal = new Seal();
            seal.note = note;
            return seal;
        }
    }

    @Embeddable
    static class Origin {
        String channel = "web";
        @ManyToOne(cascade = CascadeType.PERSIST)
        Row source;
    }

    @Embeddable
    static class Address {
        String city = "Oslo";
    }

    static class Settings {
        public String theme = "dark";
    }

    static class Text {
        String content = "first";
        int conversions;
    }

    public static class ToColumn implements AttributeConverter<Text, String> {
        @Override
        public String convertToDatabaseColumn(Text text) {
            text.conversions++;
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

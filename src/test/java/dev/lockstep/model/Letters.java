package dev.lockstep.model;

import static dev.lockstep.model.Judge.require;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The dead letters of the queue. That of an expired message is filed at a moment of the server's choice, before its group is done. */
final class Letters {
    private static final Comparator<Place> ORDER = Comparator.comparing(Place::group).thenComparing(Place::partition)
        .thenComparingLong(Place::offset);

    private final Map<Place, Letter> filed = new TreeMap<>(ORDER);
    private final Map<Place, Letter> expired = new TreeMap<>(ORDER);
    /** Expired messages that a pop may have filed since the last look, and those of them that a seek has then reopened. */
    private final Set<Place> reached = new TreeSet<>(ORDER);
    private final Set<Place> reopened = new TreeSet<>(ORDER);
    /** What groups have given up and not gone back to, whether or not the dead letter is left. */
    private final Set<Place> givenUp = new TreeSet<>(ORDER);
    private final List<Message> removed = new ArrayList<>();

    /** A group has at most one dead letter of a message. */
    record Place(String group, String partition, long offset) {
        static Place of(String group, Message message) {
            return new Place(group, message.partition(), message.offset());
        }

        @Override
        public String toString() {
            return group + "/" + partition + "/" + offset;
        }
    }

    /** A dead letter that the server has. */
    record Seen(Place place, String id, String error) {
    }

    /**
     * @param error a part of its error; empty for any
     * @param isOwed false if the message has gone in another way since it expired, so that it may never be filed
     */
    private record Letter(Message message, String error, boolean isOwed) {
        @Override
        public String toString() {
            return message.id() + (error.isEmpty() ? "" : " '" + error + "'") + (isOwed ? "" : " perhaps");
        }
    }

    void file(String group, Message message, String error) {
        Place place = Place.of(group, message);
        filed.put(place, new Letter(message, filed.containsKey(place) ? "" : error, true));
        givenUp.add(place);
    }

    boolean isGivenUp(Place place) {
        return givenUp.contains(place);
    }

    void goBackTo(Place place) {
        givenUp.remove(place);
    }

    void expire(String group, Message message, String error) {
        Place place = Place.of(group, message);
        boolean isFirst = !filed.containsKey(place) && !expired.containsKey(place);
        expired.put(place, new Letter(message, isFirst ? error : "", !filed.containsKey(place)));
        if (reached.contains(place)) {
            reopened.add(place);
        }
    }

    /** A cancelled message does not become a dead letter. */
    void forgetExpiry(Place place) {
        expired.remove(place);
    }

    void visit(String group, String partition) {
        unfiled(group, partition).forEach(message -> reached.add(Place.of(group, message)));
    }

    /** These expired messages need not be filed any more. */
    void excuse(Predicate<Place> which) {
        expired.replaceAll((place, letter) -> which.test(place) ? new Letter(letter.message(), "", false) : letter);
    }

    /** The expired messages of a group on a partition that the server may not have come to. */
    Stream<Message> unfiled(String group, String partition) {
        return expired.keySet().stream().filter(place -> place.group().equals(group) && place.partition().equals(partition))
            .map(place -> expired.get(place).message());
    }

    Stream<Message> filed(String group) {
        return filed.keySet().stream().filter(place -> place.group().equals(group)).map(place -> filed.get(place).message());
    }

    Message message(Place place) {
        return filed.get(place).message();
    }

    boolean isFiled(Place place) {
        return filed.containsKey(place);
    }

    /** Whether the message has expired, and must still be filed. */
    boolean isOwed(Place place) {
        return expired.containsKey(place) && expired.get(place).isOwed();
    }

    Message remove(Place place) {
        Message message = filed.remove(place).message();
        removed.add(message);
        return message;
    }

    Stream<Message> everFiled() {
        return Stream.concat(removed.stream(), filed.values().stream().map(Letter::message));
    }

    /** Each of these must be a dead letter. Others may be missing, because a regular handler goes on while its last result is settled. */
    void learn(List<Seen> all) {
        for (Seen seen : all) {
            Place place = seen.place();
            require(filed.containsKey(place) || expired.containsKey(place), "%s is a dead letter: %s", place, seen.error());
            if (!filed.containsKey(place) && !reopened.contains(place)) {
                givenUp.add(place);
            }
            Letter letter = filed.computeIfAbsent(place, reopened.contains(place) ? expired::get : expired::remove);
            require(seen.error().contains(letter.error()), "the dead letter %s says '%s', not '%s'", place, seen.error(), letter.error());
            filed.put(place, new Letter(letter.message(), "", true));
        }
        reached.clear();
        reopened.clear();
    }

    void compare(List<Seen> all) {
        learn(all);
        List<Place> places = all.stream().map(Seen::place).toList();
        require(places.size() == filed.size(), "the dead letters are %s", places);
    }

    void requireAllFiled() {
        expired.forEach((place, letter) -> require(!letter.isOwed(), "%s has expired and is no dead letter", place));
    }

    @Override
    public String toString() {
        return filed + ", given up " + givenUp + ", expired " + expired + (reopened.isEmpty() ? "" : ", reopened " + reopened);
    }
}

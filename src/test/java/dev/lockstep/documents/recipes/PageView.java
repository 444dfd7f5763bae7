package dev.lockstep.documents.recipes;

public record PageView(String url, String visitor) {
}

package dev.viewstamped.benchmark.orders;

import dev.viewstamped.Command;

/**
 * Command that replaces a line of an {@link Order}.
 *
 * @param key the key of the order, which is created if it does not exist
 * @param index the index of the line
 * @param line the new line
 */
public record ReplaceLine(String key, int index, Line line) implements Command<Replaced> {

}

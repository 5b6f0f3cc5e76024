package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.internal.handler.execution.ValueUpdateTests.Cart;
import dev.viewstamped.internal.handler.execution.ValueUpdateTests.Item;
import org.junit.jupiter.api.Test;

/**
 * Tests that list elements retain the properties that only a later release knows.
 * Elements have no identity, so moved or modified elements are matched by equality or by
 * their neighbors.
 */
class ListUpdateTests {

	@Test
	void listElementsAreMatchedAfterUpdate() {
		// Changed in place
		assertItems("a1 b2 c3", (items) -> items.set(1, new Item("x", 0)), "a1 x2 c3");
		assertItems("a1 b2 c3", (items) -> items.replaceAll((item) -> new Item(item.name() + "x", 0)), "ax1 bx2 cx3");
		// Moved, inserted, removed
		assertItems("a1 b2 c3", (items) -> items.add(0, items.remove(2)), "c3 a1 b2");
		assertItems("a1 b2 c3", (items) -> items.add(1, new Item("x", 0)), "a1 x b2 c3");
		assertItems("a1 b2 c3", (items) -> items.remove(0), "b2 c3");
		assertItems("a1 a2", (items) -> items.add(new Item("a", 0)), "a1 a2 a");
		// One item is removed, and another is added at a different position
		assertItems("a1 b2 c3", (items) -> {
			items.remove(0);
			items.add(new Item("x", 0));
		}, "b2 c3 x");
		// Changed between the same neighbors, while others are added and removed
		assertItems("a1 b2 c3 d4", (items) -> {
			items.set(1, new Item("x", 0));
			items.remove(3);
			items.add(new Item("y", 0));
			items.add(new Item("z", 0));
		}, "a1 x2 c3 y z");
		// Either new element could be b
		assertItems("a1 b2 c3", (items) -> {
			items.set(1, new Item("x", 0));
			items.add(1, new Item("y", 0));
		}, "a1 y x c3");
	}

	/**
	 * Each item is given as its name, followed by the number that a later release added.
	 */
	private static void assertItems(String before, Consumer<List<Item>> change, String after) {
		ValueUpdateTests.assertUpdate(Cart.class, items(before), (cart) -> {
			change.accept(cart.items());
			return cart;
		}, items(after));
	}

	private static String items(String text) {
		List<String> items = new ArrayList<>();
		for (String item : text.split(" ")) {
			String number = item.replaceAll("[a-z]", "");
			items.add("{%s\"name\":\"%s\",\"price\":0}".formatted(number.isEmpty() ? "" : "\"later\":" + number + ",",
					item.replaceAll("[^a-z]", "")));
		}
		return "{\"items\":[" + String.join(",", items) + "],\"byName\":{}}";
	}

}

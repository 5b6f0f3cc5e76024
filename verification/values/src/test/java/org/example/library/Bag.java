package org.example.library;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A class of another library that has its data in a transient field.
 */
public class Bag {

	private final transient List<String> items = new ArrayList<>();

	public Bag with(String item) {
		this.items.add(item);
		return this;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Bag bag && this.items.equals(bag.items);
	}

	@Override
	public int hashCode() {
		return this.items.hashCode();
	}

}

package dev.viewstamped.internal.handler.execution;

import java.util.function.Function;

import dev.viewstamped.internal.map.EntryObserver;
import org.jspecify.annotations.Nullable;

/**
 * The plug-in that stores a command's changes for the feeds of their maps.
 *
 * @param declared whether this release has a feed
 * @param tree the tree that lists the running feeds, whichever release has started them
 * @param observers creates the observer for a write set of a command
 */
public record ChangeCapture(boolean declared, String tree, Function<CallContext, @Nullable EntryObserver> observers) {

	@Nullable EntryObserver open(CallContext command) {
		return (this.declared || command.work().tree(this.tree).size() > 0) ? this.observers.apply(command) : null;
	}

}

package dev.viewstamped.internal.runtime;

import java.util.Optional;

/**
 * The refusal of a state that does not fit into the heap, whether it is on the disk or at
 * another replica.
 *
 * @param heap the heap of this JVM
 * @param stateBytes the size of the state's checkpoint
 */
public record HeapShortage(HeapBudget heap, long stateBytes) {

	/**
	 * Return why this JVM must not fetch a checkpoint of the given size, and the remedy.
	 */
	public static Optional<String> ofFetching(long stateBytes) {
		HeapShortage shortage = new HeapShortage(HeapBudget.sharedBy(1), stateBytes);
		return shortage.heap.canLoad(stateBytes) ? Optional.empty()
				: Optional.of(shortage.problem("of the group") + ". " + shortage.remedy());
	}

	String problem(String location) {
		return "The state %s does not fit into the heap of %s MB: its checkpoint alone has %s MB".formatted(location,
				this.heap.bytes() >> 20, this.stateBytes >> 20);
	}

	String remedy() {
		// The log may have added half as much again since the checkpoint
		long neededBytes = Math.max(HeapBudget.forState(this.stateBytes + this.stateBytes / 2).bytes(),
				2 * this.heap.bytes());
		return "The data is unchanged. Start the application with a heap of at least %1$s MB (-Xmx%1$sm)"
			.formatted((neededBytes >> 20) + 1);
	}

}

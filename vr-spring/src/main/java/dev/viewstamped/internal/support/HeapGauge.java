package dev.viewstamped.internal.support;

/**
 * Measures how full the heap is, in percent.
 */
public interface HeapGauge {

	/** The heap of this JVM. */
	HeapGauge JVM = new JvmHeapGauge();

	long maxBytes();

	/** Return a cheap estimate, which may include garbage. */
	int estimate();

	/**
	 * Collect all garbage, which can stop the JVM for seconds, and return what is left.
	 */
	int collect();

	/**
	 * Collect what can be collected without a long pause, and return what is left. A
	 * caller that finds such a collection in progress only waits for it.
	 */
	int collectWithoutStall();

	/** Return whether it takes many such collections to free objects that are old. */
	boolean keepsOldGarbage();

}

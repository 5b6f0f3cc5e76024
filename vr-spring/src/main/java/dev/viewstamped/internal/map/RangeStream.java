package dev.viewstamped.internal.map;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * The stream of a scan, which skips and counts entries without decoding them. Only a
 * sized spliterator could do that for the JDK's streams, and each of their operations
 * would then count the whole range.
 */
final class RangeStream<T> extends ForwardingStream<T> {

	private final Elements<?, T> elements;

	<V> RangeStream(EntryScan<V> scan, Function<EntryScan<V>, T> element) {
		this(new Elements<>(scan, element));
	}

	private RangeStream(Elements<?, T> elements) {
		super(StreamSupport.stream(elements, false));
		this.elements = elements;
	}

	@Override
	public Stream<T> skip(long count) {
		Assert.isTrue(count >= 0, () -> "The number of entries to skip must not be negative, but is " + count);
		RangeStream<T> rest = new RangeStream<>(this.elements);
		closeWith(rest);
		rest.closeWith(this);
		consume();
		this.elements.offset += Math.min(count, Long.MAX_VALUE - this.elements.offset);
		return rest;
	}

	@Override
	public long count() {
		consume();
		return Math.max(0, this.elements.scan.skip(Long.MAX_VALUE) - this.elements.offset);
	}

	@SuppressWarnings("ReturnValueIgnored")
	private void closeWith(Stream<T> other) {
		onClose(other::close);
	}

	/** Like any stream, this one takes only one operation. */
	@SuppressWarnings("ReturnValueIgnored")
	private void consume() {
		spliterator();
	}

	private static final class Elements<V, T> extends Spliterators.AbstractSpliterator<T> {

		private final EntryScan<V> scan;

		private final Function<EntryScan<V>, T> element;

		/** The entries that are still to be skipped. */
		private long offset;

		Elements(EntryScan<V> scan, Function<EntryScan<V>, T> element) {
			super(Long.MAX_VALUE, ORDERED | NONNULL);
			this.scan = scan;
			this.element = element;
		}

		/** Only the call's own thread may read the state. */
		@Override
		public @Nullable Spliterator<T> trySplit() {
			return null;
		}

		@Override
		public boolean tryAdvance(Consumer<? super T> action) {
			if (this.offset > 0) {
				this.scan.skip(this.offset);
				this.offset = 0;
			}
			boolean found = this.scan.next();
			if (found) {
				action.accept(this.element.apply(this.scan));
			}
			return found;
		}

	}

}

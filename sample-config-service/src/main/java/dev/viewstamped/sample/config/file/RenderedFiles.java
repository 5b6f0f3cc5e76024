package dev.viewstamped.sample.config.file;

import java.util.function.Function;

import org.springframework.util.ConcurrentLruCache;

/**
 * Remembers the latest few large files, because rendering one takes much longer than
 * comparing what it is made of. Thread-safe.
 *
 * @param <S> the source of a file, whose {@code equals} must cover all that it shows
 */
public final class RenderedFiles<S> {

	private static final int FILES = 4;

	private static final int MIN_KEYS = 200;

	private final Function<S, byte[]> renderer;

	private final ConcurrentLruCache<S, byte[]> latest;

	public RenderedFiles(Function<S, byte[]> renderer) {
		this.renderer = renderer;
		this.latest = new ConcurrentLruCache<>(FILES, renderer);
	}

	/**
	 * Return a file, which must not be modified.
	 * @param keys the number of its properties
	 */
	public byte[] get(S source, int keys) {
		return (keys < MIN_KEYS) ? this.renderer.apply(source) : this.latest.get(source);
	}

}

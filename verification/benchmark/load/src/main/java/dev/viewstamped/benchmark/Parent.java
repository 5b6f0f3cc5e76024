package dev.viewstamped.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * The process that started this one.
 */
public final class Parent {

	private Parent() {
	}

	/**
	 * Halt this process as soon as its parent exits, so that no orphans remain.
	 */
	public static void follow() {
		Thread thread = new Thread(() -> {
			readToEnd(System.in);
			Runtime.getRuntime().halt(0);
		}, "parent");
		thread.setDaemon(true);
		thread.start();
	}

	private static void readToEnd(InputStream in) {
		try {
			in.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}

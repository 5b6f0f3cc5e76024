package dev.viewstamped.simulator.naive;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.Layers;

import org.springframework.util.ClassUtils;

/**
 * Class loader that replaces some of the project's classes with mutated versions.
 * Packages in lower layers cannot depend on the mutated classes, so they are shared with
 * the test, as are all libraries. This avoids loading and compiling them again.
 */
final class NaiveClassLoader extends ClassLoader {

	private static final String ROOT = "dev.viewstamped";

	/** The bytecode of the original classes, shared by hundreds of class loaders. */
	private static final Map<String, byte[]> ORIGINALS = new ConcurrentHashMap<>();

	private final Map<String, byte[]> changed;

	private final Set<String> shared;

	NaiveClassLoader(Map<String, byte[]> changed) {
		super(NaiveClassLoader.class.getClassLoader());
		this.changed = changed;
		Set<String> packages = changed.keySet().stream().map(ClassUtils::getPackageName).collect(Collectors.toSet());
		Stream<String> layers = Stream.of(Layers.DATA, Layers.REPLICA).flatMap(List::stream).flatMap(List::stream);
		this.shared = Stream.concat(Stream.of(ROOT), layers.map((name) -> ROOT + "." + name))
			.takeWhile((name) -> !packages.contains(name))
			.collect(Collectors.toSet());
	}

	@Override
	protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
		if (!name.startsWith(ROOT) || this.shared.contains(ClassUtils.getPackageName(name))) {
			return super.loadClass(name, resolve);
		}
		synchronized (getClassLoadingLock(name)) {
			Class<?> loaded = findLoadedClass(name);
			return (loaded != null) ? loaded : findClass(name);
		}
	}

	@Override
	protected Class<?> findClass(String name) throws ClassNotFoundException {
		byte[] bytes = this.changed.getOrDefault(name, ORIGINALS.get(name));
		if (bytes == null) {
			bytes = original(name);
			ORIGINALS.put(name, bytes);
		}
		return defineClass(name, bytes, 0, bytes.length);
	}

	private byte[] original(String name) throws ClassNotFoundException {
		try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
			if (in == null) {
				throw new ClassNotFoundException(name);
			}
			return in.readAllBytes();
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

}

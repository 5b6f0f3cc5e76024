package dev.viewstamped;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.OverridingClassLoader;

/**
 * Counts how often each method of the library is entered, on any thread. It counts only
 * in the copies of the classes that a {@link CountingClassLoader} has loaded.
 */
public final class MethodCounts {

	private static final Map<String, AtomicLong> counts = new ConcurrentHashMap<>();

	private MethodCounts() {
	}

	/**
	 * Called by each instrumented method.
	 */
	public static void entered(String method) {
		counts.computeIfAbsent(method, (key) -> new AtomicLong()).incrementAndGet();
	}

	/**
	 * Return the counts while an action runs, by names such as {@code a/b/C$D.method()V}.
	 */
	public static Map<String, Long> during(Runnable action) {
		counts.clear();
		action.run();
		return counts.entrySet()
			.stream()
			.collect(Collectors.toMap(Map.Entry::getKey, (entry) -> entry.getValue().get()));
	}

	/**
	 * Loads instrumented copies of all classes below {@code dev.viewstamped}.
	 */
	static final class CountingClassLoader extends OverridingClassLoader {

		CountingClassLoader() {
			super(MethodCounts.class.getClassLoader());
		}

		@Override
		protected boolean isEligibleForOverriding(String className) {
			return className.startsWith("dev.viewstamped.") && !className.startsWith(MethodCounts.class.getName());
		}

		@Override
		protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
			synchronized (getClassLoadingLock(name)) {
				return super.loadClass(name, resolve);
			}
		}

		@Override
		protected byte[] transformIfNecessary(String name, byte[] bytes) {
			ClassReader reader = new ClassReader(bytes);
			ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
			reader.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION, writer) {

				@Override
				public MethodVisitor visitMethod(int access, String method, String descriptor,
						@Nullable String signature, String @Nullable [] exceptions) {
					return new CountingMethod(super.visitMethod(access, method, descriptor, signature, exceptions),
							reader.getClassName() + "." + method + descriptor);
				}

			}, 0);
			return writer.toByteArray();
		}

	}

	private static final class CountingMethod extends MethodVisitor {

		private final String name;

		CountingMethod(MethodVisitor target, String name) {
			super(SpringAsmInfo.ASM_VERSION, target);
			this.name = name;
		}

		@Override
		public void visitCode() {
			super.visitCode();
			visitLdcInsn(this.name);
			visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(MethodCounts.class), "entered",
					"(Ljava/lang/String;)V", false);
		}

	}

}

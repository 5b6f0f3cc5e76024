package dev.viewstamped.internal.boot.context;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps the JVM of an application without a web server running if the group has work for
 * it, as a message listener does. All other threads of the library are daemons.
 */
public final class KeepAlive implements GroupExtension {

	private static final String CONTEXT = "dev/viewstamped/CommandContext";

	private final ReplicaGroup group;

	private boolean needed;

	private @Nullable Thread thread;

	public KeepAlive(ReplicaGroup group) {
		this.group = group;
		this.needed = group.isWitness();
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.needed = beans.stream().map(CandidateBean::type).anyMatch(this::hasWork);
	}

	private boolean hasWork(Class<?> type) {
		return LeaderLifecycle.class.isAssignableFrom(type)
				|| !BeanMethod.annotatedMethods(type, ReplicatedEventListener.class).isEmpty()
				|| (this.group.hasReplica() && usesContext(type)
						&& Stream
							.<Class<?>>iterate(type, (each) -> each != Object.class && each != null,
									Class::getSuperclass)
							.anyMatch((each) -> schedules(each,
									ClassUtils.convertClassNameToResourcePath(each.getName()), new HashSet<>())));
	}

	private static boolean usesContext(Class<?> beanClass) {
		return !BeanMethod.annotatedMethods(beanClass, ReplicatedCommand.class).isEmpty()
				|| ReflectionUtils.findField(beanClass, null, CommandContext.class) != null;
	}

	/**
	 * Nothing declares a timer, so look for the call in the class file, and in those of
	 * the classes to which it passes the context.
	 */
	private static boolean schedules(Class<?> bean, String className, Set<String> seen) {
		if (!seen.add(className) || className.startsWith("dev/viewstamped/internal/")) {
			return false;
		}
		try (InputStream file = bean.getResourceAsStream("/" + className + ".class")) {
			if (file == null) {
				return false;
			}
			for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
				if (entry instanceof MemberRefEntry member && (member.owner().name().equalsString(CONTEXT)
						? member.name().equalsString("schedule") : member.type().stringValue().contains(CONTEXT)
								&& schedules(bean, member.owner().asInternalName(), seen))) {
					return true;
				}
			}
			return false;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Cannot read the class file of " + className, ex);
		}
	}

	@Override
	public void start() {
		if (this.needed) {
			this.thread = Thread.ofPlatform().name("vr-keep-alive").daemon(false).start(() -> {
				while (!Thread.currentThread().isInterrupted()) {
					LockSupport.park();
				}
			});
		}
	}

	@Override
	public void stop() {
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

}

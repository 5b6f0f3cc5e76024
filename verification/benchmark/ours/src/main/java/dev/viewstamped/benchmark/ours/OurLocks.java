package dev.viewstamped.benchmark.ours;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.benchmark.FreeLocks;
import dev.viewstamped.benchmark.Locks;
import dev.viewstamped.benchmark.PassedLock;
import dev.viewstamped.benchmark.Settings;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * This library's locks, running in a dedicated application.
 */
final class OurLocks implements Locks {

	private static final Duration FOREVER = Duration.ofDays(1);

	private static final Duration LEASE = Duration.ofMinutes(1);

	private static final AtomicLong NAMES = new AtomicLong();

	private final ConfigurableApplicationContext application;

	private final Locks locks;

	private OurLocks(ConfigurableApplicationContext application) {
		this(application, UnaryOperator.identity());
	}

	private OurLocks(ConfigurableApplicationContext application, UnaryOperator<Locks> use) {
		this.application = application;
		this.locks = use.apply(of(application, true));
	}

	/**
	 * Return the locks of a running application.
	 * @param application the application
	 * @param kept whether released locks are cached until another process requests them.
	 * Locks with an explicit lease are not cached
	 */
	static Locks of(ConfigurableApplicationContext application, boolean kept) {
		ReplicatedLocks locks = application.getBean(ReplicatedLocks.class);
		return kept ? locks::lock : (name) -> Objects.requireNonNull(locks.tryLock(name, FOREVER, LEASE));
	}

	/**
	 * Return locks that never use the same name twice, so that caching has no benefit.
	 * @param locks the locks to delegate to
	 */
	static Locks withNewNames(Locks locks) {
		return (name) -> locks.lock(name + NAMES.incrementAndGet());
	}

	private static ConfigurableApplicationContext client() {
		return start(WebApplicationType.NONE, Settings.addresses(), "--vr.mode=client");
	}

	private static ConfigurableApplicationContext member(int id, int members) {
		return start(WebApplicationType.SERVLET, IntStream.range(0, members).mapToObj(Settings::address).toList(),
				"--vr.member-id=" + id, "--server.address=127.0.0.1", "--server.port=" + Settings.port(id));
	}

	private static ConfigurableApplicationContext start(WebApplicationType type, List<String> members,
			String... arguments) {
		return new SpringApplicationBuilder(Application.class).web(type)
			.properties("vr.members=" + String.join(",", members), "vr.group=" + GroupMember.GROUP,
					"spring.main.banner-mode=off")
			.run(arguments);
	}

	@Override
	public AutoCloseable lock(String name) throws Exception {
		return this.locks.lock(name);
	}

	@Override
	public void close() {
		this.application.close();
	}

	@EnableAutoConfiguration
	static class Application {

	}

	/** Acquires uncontended locks from a client process. */
	public static final class Free extends FreeLocks {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Free(int lanes) {
			super(new OurLocks(client()));
		}

	}

	/** Acquires uncontended locks from a client process, with a new name each time. */
	public static final class Uncached extends FreeLocks {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Uncached(int lanes) {
			super(new OurLocks(client(), OurLocks::withNewNames));
		}

	}

	/** Passes a contended lock between replicas. */
	public static final class Passed extends PassedLock {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Passed(int lanes) {
			this(IntStream.range(0, SESSIONS).iterator());
		}

		private Passed(Iterator<Integer> ids) {
			super(() -> new OurLocks(member(ids.next(), SESSIONS)));
		}

	}

	/** Passes a contended lock between client applications. */
	public static final class PassedByClients extends PassedLock {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public PassedByClients(int lanes) {
			super(() -> new OurLocks(client()));
		}

	}

}

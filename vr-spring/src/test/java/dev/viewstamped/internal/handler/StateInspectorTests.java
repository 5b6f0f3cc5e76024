package dev.viewstamped.internal.handler;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.support.ApplicationObjectSupport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link StateInspector}.
 */
class StateInspectorTests {

	static List<Object> beansWithState() {
		return List.of(new Counter(), new Boxed(), new Text(), new Moment(), new Elements(), new ArrayField(),
				new Atomic(), new Adder(), new Maps(), new Lists(), new Concurrent(), new Synchronized(),
				new Inherited());
	}

	@ParameterizedTest
	@MethodSource("beansWithState")
	void stateOutsideOfReplicatedMapsIsRefused(Object bean) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> new StateInspector("store").inspect(bean))
			.withMessageContaining("Bean 'store' handles commands, but its field 'state'");
	}

	@Test
	void messageNamesFieldClassAndRemedies() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> new StateInspector("store").inspect(new Inherited()))
			.withMessageContaining("its field 'state' (long) of " + Counter.class.getName() + " can be reassigned")
			.satisfies((ex) -> assertThat(ex.getAction()).contains("ReplicatedMap", "ReplicatedValue", "'transient'"));
	}

	@Test
	void collaboratorsAndSettingsPass() {
		Collaborators bean = new Collaborators(new ReplicatedMaps(new PayloadMapper()), List.of(), "a", 5);
		assertThatNoException().isThrownBy(() -> new StateInspector("store").inspect(bean));
	}

	@Test
	void targetOfProxyIsInspected() {
		ProxyFactory proxyFactory = new ProxyFactory(new Counter());
		proxyFactory.setProxyTargetClass(true);
		Object proxy = proxyFactory.getProxy();
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> new StateInspector("store").inspect(proxy));
	}

	@Test
	void onlyBeansThatHandleCommandsAreChecked() {
		DefaultListableBeanFactory beanFactory = new DefaultListableBeanFactory();
		HandlerRegistry registry = new HandlerRegistry(new PayloadMapper(), false);
		beanFactory.registerSingleton("queries", new CachingQueries());
		beanFactory.registerSingleton("other", new Counter());
		registry.register(CandidateBean.allIn(beanFactory));
		assertThatNoException().isThrownBy(registry::checkState);
		beanFactory.registerSingleton("commands", new CountingCommands());
		registry.register(CandidateBean.allIn(beanFactory));
		assertThatExceptionOfType(StartupException.class).isThrownBy(registry::checkState)
			.withMessageContaining("'commands'");
	}

	static class Counter {

		private long state;

		long next() {
			return ++this.state;
		}

	}

	static class Boxed {

		private @Nullable Integer state;

		void set(int value) {
			this.state = value;
		}

	}

	static class Text {

		private String state = "";

		void append(String text) {
			this.state += text;
		}

	}

	static class Moment {

		private Instant state = Instant.EPOCH;

		void move() {
			this.state = this.state.plusNanos(1);
		}

	}

	static class Elements {

		private final long[] state = new long[4];

		void add() {
			this.state[0]++;
		}

	}

	static class ArrayField {

		private byte @Nullable [] state;

		void fill() {
			this.state = new byte[1];
		}

	}

	static class Atomic {

		private final AtomicLong state = new AtomicLong();

		void add() {
			this.state.incrementAndGet();
		}

	}

	static class Adder {

		private final LongAdder state = new LongAdder();

		void add() {
			this.state.increment();
		}

	}

	static class Maps {

		private final Map<String, Integer> state = new HashMap<>();

		void add() {
			this.state.merge("a", 1, Integer::sum);
		}

	}

	static class Lists {

		private final List<String> state = new ArrayList<>();

		void add() {
			this.state.add("a");
		}

	}

	static class Concurrent {

		private final Map<String, String> state = new ConcurrentHashMap<>();

		void add() {
			this.state.put("a", "");
		}

	}

	static class Synchronized {

		private final Map<String, String> state = Collections.synchronizedMap(new HashMap<>());

		void add() {
			this.state.put("a", "");
		}

	}

	static class Inherited extends Counter {

	}

	@SuppressWarnings("unused")
	static class Collaborators extends ApplicationObjectSupport {

		private static long instances;

		private final ReplicatedMap<String, String> map;

		private final List<String> plugins;

		private final String name;

		private final int size;

		private final Map<String, String> nothing = Map.of();

		private final List<String> empty = Collections.emptyList();

		private final List<String> rest = List.of("a").subList(1, 1);

		private final Set<?> entries = Map.of().entrySet();

		private final Set<String> view = Collections.unmodifiableSet(new HashSet<>());

		private final Map<String, String> table = new HashMap<>(Map.of("a", "b"));

		private final String[] none = new String[0];

		private final transient Map<String, String> cache = new HashMap<>();

		private transient long hits;

		@Value("${size:1}")
		private int injected;

		@Autowired(required = false)
		private @Nullable String beanNameOfOther;

		private @Nullable Clock clock;

		private @Nullable String prefix;

		Collaborators(ReplicatedMaps maps, List<String> plugins, String name, int size) {
			this.map = maps.map("a", String.class, String.class);
			this.plugins = plugins;
			this.name = name;
			this.size = size;
		}

		void setPrefix(String prefix) {
			this.prefix = prefix;
		}

	}

	record Count() implements Command<Long> {

	}

	record Read() implements Query<Long> {

	}

	static class CachingQueries {

		private final Map<String, Long> cache = new HashMap<>();

		@ReplicatedQuery
		Long read(Read query) {
			return this.cache.computeIfAbsent("a", (key) -> 1L);
		}

	}

	static class CountingCommands extends Counter {

		@ReplicatedCommand
		Long count(Count command) {
			return next();
		}

	}

}

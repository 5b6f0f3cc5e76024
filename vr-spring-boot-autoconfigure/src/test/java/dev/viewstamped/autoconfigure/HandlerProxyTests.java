package dev.viewstamped.autoconfigure;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.viewstamped.CallerContext;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedName;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.StartupException;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for calls of handler methods through the proxies of their beans.
 */
class HandlerProxyTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, VrAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callIsSentWhateverTheDefaultProxyType(boolean proxyTargetClass) {
		this.runner.withPropertyValues("spring.aop.proxy-target-class=" + proxyTargetClass)
			.withUserConfiguration(Notes.class, FinalEcho.class, LongStore.class, Records.class)
			.run((context) -> {
				Notes notes = context.getBean(Notes.class);
				notes.put("a", "1");
				assertThat(notes.find("a")).contains("1");
				assertThat(notes.find("b")).isEmpty();
				assertThat(notes.count()).isEqualTo(1);
				assertThat(notes.findAll("a", "a")).containsExactly("1", "1");
				assertThat(context.getBean(Echo.class).echo(null)).startsWith("null on vr-");
				@SuppressWarnings("unchecked")
				Store<Long> store = context.getBean(Store.class);
				assertThat(store.reverse(List.of(1L, 2L))).containsExactly(2L, 1L);
				assertThat(AopUtils.isAopProxy(context.getBean(Records.class))).isFalse();
			});
	}

	@Test
	void callInsideAHandlerJoinsIt() {
		this.runner.withUserConfiguration(Notes.class, Batches.class).run((context) -> {
			Batches batches = context.getBean(Batches.class);
			Notes notes = context.getBean(Notes.class);
			assertThat(batches.putAndCatch("a")).as("The changes of the failed call").isEmpty();
			notes.put("a", "1");
			assertThat(batches.read("a")).contains("1");
			assertThatThrownBy(batches::writeInQuery)
				.hasMessageContaining("'notes.put' cannot be called inside a query");
			assertThatThrownBy(() -> notes.putAndFail("b")).hasMessageContaining("Failed halfway");
			assertThat(notes.find("b")).isEmpty();
		});
	}

	@Test
	void queryInsideAReadJoinsItAndCommandIsRefused() {
		this.runner.withUserConfiguration(Notes.class).run((context) -> {
			VrOperations vr = context.getBean(VrOperations.class);
			Notes notes = context.getBean(Notes.class);
			notes.put("a", "1");
			assertThat(vr.<Optional<String>>read(() -> {
				CompletableFuture.runAsync(() -> notes.put("a", "2")).join();
				return notes.find("a");
			})).as("The snapshot of the read").contains("1");
			assertThatIllegalStateException().isThrownBy(() -> vr.read(() -> notes.remove(new Remove("a"))))
				.withMessageContaining("cannot be called inside a query or a read");
		});
	}

	@Test
	void declaredCheckedExceptionReachesTheCaller() {
		this.runner.withUserConfiguration(ImportsNotes.class, Notes.class).run((context) -> {
			assertThatExceptionOfType(NoSuchNote.class).isThrownBy(() -> context.getBean(Notes.class).require("a"));
			assertThatExceptionOfType(NoSuchNote.class)
				.isThrownBy(() -> context.getBean(RemoteNotes.class).require("a"));
		});
	}

	@Test
	void injectedContextStandsForTheRunningCommand() {
		this.runner.withUserConfiguration(Notes.class, Batches.class).run((context) -> {
			Batches batches = context.getBean(Batches.class);
			assertThat(batches.opNumber()).isPositive().isLessThan(batches.opNumber());
			assertThatThrownBy(batches::opNumberInQuery).hasMessageContaining("only be used inside a command");
			CommandContext injected = context.getBean(CommandContext.class);
			assertThatIllegalStateException().isThrownBy(injected::time)
				.withMessageContaining("only be used inside a command");
			assertThat(context.getBean(CallerContext.class)).isSameAs(injected);
			assertThat(injected.getClass().getMethods()).as("Every method is delegated").noneMatch(Method::isDefault);
		});
	}

	@Test
	void recordIsSentOnlyByTheOperationsWhetherOrNotItsBeanHasAProxy() {
		this.runner.withUserConfiguration(Notes.class, Records.class).run((context) -> {
			VrOperations vr = context.getBean(VrOperations.class);
			Notes notes = context.getBean(Notes.class);
			vr.execute(new PutNote("a", "1"));
			assertThatIllegalStateException().isThrownBy(() -> notes.remove(new Remove("a")))
				.withMessageContaining("VrOperations");
			assertThat(vr.execute(new Remove("a"))).isTrue();
			assertThat(vr.execute(new Remove("a"))).isFalse();
			assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> vr.execute(new Clear()))
				.withMessageContaining("its name 'Clear' is already used by");
			assertThatIllegalStateException().isThrownBy(() -> context.getBean(Records.class).count(new Count()))
				.withMessageContaining("VrOperations");
		});
	}

	@Test
	void otherAdviceRunsOnceWhereTheHandlerRuns() {
		this.runner.withUserConfiguration(AdviceConfiguration.class, Guarded.class).run((context) -> {
			Guarded guarded = context.getBean(Guarded.class);
			assertThat(AopUtils.isAopProxy(AopProxyUtils.getSingletonTarget(guarded))).as("One proxy").isFalse();
			guarded.limited();
			assertThat(context.getBean(Threads.class).names()).hasSize(2).allMatch((name) -> name.startsWith("vr-"));
		});
	}

	@Test
	void beanThatCannotBeSubclassedFailsTheStartWithTheFix() {
		assertRefused(FinalClass.class, "its class is final or sealed. Remove 'final'");
		assertRefused(FinalMethod.class, "but it is final. Remove 'final' from the method");
		assertRefused(PrivateConstructor.class, "its class has only private constructors. Remove 'private'");
	}

	@Test
	void stateInTheTargetOfTheProxyFailsTheStart() {
		assertRefused(Stateful.class, "its field 'calls' (int)");
	}

	@Test
	void beanThatSpringDidNotCreateFailsTheStartUnlessItIsAMock() {
		this.runner.withInitializer((context) -> context.getBeanFactory().registerSingleton("guarded", new Guarded()))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("its bean has no proxy"));
		this.runner
			.withInitializer(
					(context) -> context.getBeanFactory().registerSingleton("guarded", Mockito.mock(Guarded.class)))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(classes = { EarlyForBeans.class, EarlyForTheFactory.class, EarlyForTheRegistry.class })
	void beanThatAPostProcessorCreatesTooEarlyFailsTheStart(Class<?> postProcessor) {
		this.runner.withUserConfiguration(Guarded.class, postProcessor)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("its bean has no proxy"));
	}

	@Test
	void singletonThatReplacesADefinedBeanNeedsNoProxyAndMayHaveState() {
		BeanFactoryPostProcessor override = (beanFactory) -> beanFactory.registerSingleton("stateful", new Stateful());
		this.runner.withBean("stateful", Stateful.class)
			.withBean(BeanFactoryPostProcessor.class, () -> override)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void importedInterfaceSendsItsHandlersAndRunsItsDefaultMethods() {
		this.runner.withUserConfiguration(ImportsNotes.class, Notes.class).run((context) -> {
			RemoteNotes remote = context.getBean(RemoteNotes.class);
			remote.putAll("a", "b");
			assertThat(remote.find("b")).contains("all");
			assertThat(remote.remove(new Remove("b"))).isTrue();
			assertThat(remote).asString().contains("RemoteNotes");
		});
	}

	@Test
	void importDoesNotCreateTheGroupBeforeThePostProcessors() {
		List<Object> processed = new ArrayList<>();
		BeanPostProcessor recorder = new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				processed.add(bean);
				return bean;
			}

		};
		this.runner.withUserConfiguration(ImportsNotes.class)
			.withBean(BeanPostProcessor.class, () -> recorder)
			.run((context) -> assertThat(processed).contains(context.getBean(ReplicaGroup.class)));
	}

	@Test
	void importOfWhatCannotBeSentFailsTheStart() {
		assertRefused(ImportsClass.class, "which is not an interface");
		assertRefused(ImportsRunnable.class, "cannot be sent to the group: it is not a handler");
	}

	private void assertRefused(Class<?> bean, String message) {
		this.runner.withUserConfiguration(bean)
			.run((context) -> assertThat(
					NestedExceptionUtils.getMostSpecificCause(Objects.requireNonNull(context.getStartupFailure())))
				.isInstanceOf(StartupException.class)
				.hasMessageContaining(message));
	}

	static class EarlyForBeans implements BeanPostProcessor, BeanFactoryAware, PriorityOrdered {

		@Override
		public void setBeanFactory(BeanFactory beanFactory) {
			beanFactory.getBean(Guarded.class);
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

	}

	static class EarlyForTheFactory implements BeanFactoryPostProcessor {

		@Override
		public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
			beanFactory.getBean(Guarded.class);
		}

	}

	static class EarlyForTheRegistry implements BeanDefinitionRegistryPostProcessor {

		@Override
		public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
			((BeanFactory) registry).getBean(Guarded.class);
		}

	}

	@ReplicatedName("notes.put")
	record PutNote(String key, String text) implements Command<Void> {
	}

	record Remove(String key) implements Command<Boolean> {
	}

	@SuppressWarnings("serial")
	static class NoSuchNote extends Exception {

	}

	record Clear() implements Command<Void> {
	}

	record Count() implements Query<Long> {
	}

	/**
	 * Has an unrelated interface, which a JDK proxy would expose instead of the handlers.
	 */
	static class Notes implements Runnable {

		private final ReplicatedMap<String, String> notes;

		Notes(ReplicatedState state) {
			this.notes = state.map("notes", String.class, String.class);
		}

		@ReplicatedCommand("notes.put")
		void put(String key, String text) {
			this.notes.put(key, text);
		}

		@ReplicatedCommand("notes.fail")
		void putAndFail(String key) {
			this.notes.put(key, "half");
			throw new IllegalStateException("Failed halfway");
		}

		@ReplicatedCommand("Clear")
		void clear() {
		}

		@ReplicatedCommand
		boolean remove(Remove command) {
			boolean present = this.notes.get(command.key()) != null;
			this.notes.remove(command.key());
			return present;
		}

		@ReplicatedQuery("notes.find")
		Optional<String> find(String key) {
			return Optional.ofNullable(this.notes.get(key));
		}

		@ReplicatedQuery("notes.require")
		String require(String key) throws NoSuchNote {
			return find(key).orElseThrow(NoSuchNote::new);
		}

		@ReplicatedQuery("notes.find-all")
		List<String> findAll(String... keys) {
			return Stream.of(keys).map(this.notes::get).toList();
		}

		@ReplicatedQuery("notes.count")
		long count() {
			return this.notes.size();
		}

		@Override
		public void run() {
		}

	}

	static class Batches {

		private final Notes notes;

		private final CommandContext context;

		Batches(Notes notes, CommandContext context) {
			this.notes = notes;
			this.context = context;
		}

		@ReplicatedCommand("batches.catch")
		Optional<String> putAndCatch(String key) {
			assertThatIllegalStateException().isThrownBy(() -> this.notes.putAndFail(key));
			return this.notes.find(key);
		}

		@ReplicatedQuery("batches.read")
		Optional<String> read(String key) {
			return this.notes.find(key);
		}

		@ReplicatedQuery("batches.write")
		void writeInQuery() {
			this.notes.put("a", "b");
		}

		@ReplicatedCommand("batches.op-number")
		long opNumber() {
			return this.context.opNumber();
		}

		@ReplicatedQuery("batches.op-number")
		long opNumberInQuery() {
			return this.context.opNumber();
		}

	}

	static final class Records {

		private final ReplicatedMap<String, String> records;

		Records(ReplicatedState state) {
			this.records = state.map("records", String.class, String.class);
		}

		@ReplicatedQuery
		long count(Count query) {
			return this.records.size();
		}

	}

	interface Echo {

		String echo(@Nullable String text);

	}

	static final class FinalEcho implements Echo {

		@Override
		@ReplicatedCommand("echo")
		public String echo(@Nullable String text) {
			return text + " on " + Thread.currentThread().getName();
		}

	}

	interface Store<T> {

		@ReplicatedCommand("store.reverse")
		List<T> reverse(List<? extends T> values);

	}

	abstract static class AbstractStore<T> implements Store<T> {

		@Override
		public List<T> reverse(List<? extends T> values) {
			assertThat(Thread.currentThread().getName()).startsWith("vr-");
			return List.of(values.get(1), values.get(0));
		}

	}

	static class LongStore extends AbstractStore<Long> {

	}

	public record Threads(List<String> names) {

		public boolean add() {
			return this.names.add(Thread.currentThread().getName());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableResilientMethods
	@EnableMethodSecurity
	static class AdviceConfiguration {

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Threads threads() {
			return new Threads(new CopyOnWriteArrayList<>());
		}

		@Bean
		@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
		static Advisor recordingAdvisor(Threads threads) {
			DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
					AnnotationMatchingPointcut.forMethodAnnotation(ConcurrencyLimit.class),
					(MethodInterceptor) (invocation) -> {
						threads.add();
						return invocation.proceed();
					});
			advisor.setOrder(Ordered.HIGHEST_PRECEDENCE);
			return advisor;
		}

	}

	static class Guarded {

		/** If the caller took the only permit, the handler would wait for it in vain. */
		@ConcurrencyLimit(1)
		@PreAuthorize("@threads.add()")
		@ReplicatedCommand("guarded.limited")
		public void limited() {
		}

	}

	static final class FinalClass {

		@ReplicatedCommand("final")
		void run() {
		}

	}

	static class FinalMethod {

		@ReplicatedCommand("final")
		final void run() {
		}

	}

	static class PrivateConstructor {

		private PrivateConstructor() {
		}

		@ReplicatedCommand("private")
		void run() {
		}

	}

	static class Stateful {

		private int calls;

		@ReplicatedCommand("stateful")
		int call() {
			return ++this.calls;
		}

	}

	interface RemoteNotes {

		@ReplicatedCommand("notes.put")
		void put(String key, String text);

		@ReplicatedCommand
		boolean remove(Remove command);

		@ReplicatedQuery("notes.find")
		Optional<String> find(String key);

		@ReplicatedQuery("notes.require")
		String require(String key) throws NoSuchNote;

		default void putAll(String... keys) {
			Stream.of(keys).forEach((key) -> put(key, "all"));
		}

	}

	@ImportReplicatedServices(RemoteNotes.class)
	static class ImportsNotes {

	}

	@ImportReplicatedServices(Notes.class)
	static class ImportsClass {

	}

	@ImportReplicatedServices(Runnable.class)
	static class ImportsRunnable {

	}

}

package dev.viewstamped.internal.handler;

import java.util.Objects;
import java.util.Optional;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for {@link HandlerRegistry}.
 */
@ExtendWith(OutputCaptureExtension.class)
class HandlerRegistryTests {

	private static final String PACKAGE = "dev.viewstamped.internal.handler.HandlerRegistryTests$";

	private final DefaultListableBeanFactory beanFactory = new DefaultListableBeanFactory();

	private final HandlerRegistry registry = new HandlerRegistry(new PayloadMapper(), false);

	@Test
	void handlersAreFoundByNameAndBySimpleClassName() {
		register("store", Store.class);
		discover();
		assertThat(this.registry.commandNames()).containsExactly("Count", "store.clear", "store.put");
		assertThat(this.registry.queryNames()).containsExactly("Find");
		assertThat(this.registry.nameOf(Put.class)).isEqualTo("store.put");
		assertThat(this.registry.command("Put")).isSameAs(this.registry.command("store.put")).isNotNull();
		assertThat(this.registry.query("Find")).isNotNull();
		assertThat(this.registry.command("Find")).isNull();
	}

	@Test
	void nameOfWhenThereIsNoHandlerIsSimpleClassName() {
		assertThat(this.registry.nameOf(Put.class)).isEqualTo("Put");
	}

	@Test
	void simpleClassNameWhenAmbiguousFindsNothing() {
		register("first", Store.class);
		register("second", OtherPutHandler.class);
		discover();
		assertThat(this.registry.command("Put")).isNull();
		assertThat(this.registry.nameOf(Other.Put.class)).isEqualTo("other.put");
	}

	@Test
	void simpleClassNameThatClashesWithHandlerNameLogsWarning(CapturedOutput output) {
		register("store", Store.class);
		register("tick", NamedLikePut.class);
		discover();
		assertThat(output).contains("The command name 'Put' of " + PACKAGE
				+ "NamedLikePut.tick(Tick) of bean 'tick' is also the simple name of the class that " + PACKAGE
				+ "Store.put(Put) of bean 'store' handles");
	}

	@Test
	void lazyBeansAreFound() {
		BeanDefinition definition = register("store", Store.class);
		definition.setLazyInit(true);
		discover();
		assertThat(this.registry.command("store.put")).isNotNull();
	}

	@Test
	void genericBaseClassesAreResolved() {
		register("put", PutFromBase.class);
		discover();
		assertThat(this.registry.commandNames()).containsExactly("Put");
	}

	@Test
	void inheritedMethodOfClassBasedProxyIsCalledOnTheProxy() throws Throwable {
		ProxyFactory proxyFactory = new ProxyFactory(new Store());
		proxyFactory.setProxyTargetClass(true);
		this.beanFactory.registerSingleton("store", proxyFactory.getProxy());
		discover();
		Handler handler = Objects.requireNonNull(this.registry.command("store.put"));
		assertThat(handler.invoke(new Put("a"), null)).isEqualTo("put a");
	}

	@Test
	void methodHiddenByInterfaceProxyIsRefused() {
		ProxyFactory proxyFactory = new ProxyFactory(new HiddenHandler());
		proxyFactory.setInterfaces(Runnable.class);
		RootBeanDefinition definition = new RootBeanDefinition(Runnable.class,
				() -> (Runnable) proxyFactory.getProxy());
		definition.setAttribute(AutoProxyUtils.ORIGINAL_TARGET_CLASS_ATTRIBUTE, HiddenHandler.class);
		this.beanFactory.registerBeanDefinition("store", definition);
		StartupException failure = failure();
		assertThat(failure)
			.hasMessageContaining("bean 'store' cannot be a handler: the bean's proxy does not expose it")
			.hasMessageContaining("use class-based proxies");
	}

	@Test
	void finalMethodBehindClassBasedProxyIsRefused() {
		ProxyFactory proxyFactory = new ProxyFactory(new FinalHandler());
		proxyFactory.setProxyTargetClass(true);
		this.beanFactory.registerSingleton("store", proxyFactory.getProxy());
		assertThat(failure()).hasMessageContaining("it is final, so the bean's proxy cannot delegate to it");
	}

	@Test
	void twoHandlersWithSameNameAreRejected() {
		register("first", Store.class);
		register("second", SameName.class);
		assertThat(failure()).hasMessage("Method " + PACKAGE
				+ "SameName.tick(Tick) of bean 'second' cannot be a handler: " + PACKAGE + "Store.put(Put) of bean "
				+ "'first' already handles a command named 'store.put'. Change the name in the annotation of one of "
				+ "the two handlers.");
	}

	@Test
	void twoHandlersForSameCommandAreRejected() {
		register("first", Store.class);
		register("second", SameCommand.class);
		assertThat(failure()).hasMessage("Method " + PACKAGE + "SameCommand.put(Put) of bean 'second' cannot be a"
				+ " handler: " + PACKAGE + "Store.put(Put) of bean 'first' already handles the command " + PACKAGE
				+ "Put. Remove one of the two handlers.");
	}

	@Test
	void nonSingletonBeanIsRejected() {
		register("store", Store.class).setScope(BeanDefinition.SCOPE_PROTOTYPE);
		assertThat(failure()).hasMessageContaining("bean 'store' cannot be a handler: its bean is not a singleton, "
				+ "but all calls must reach the same instance. Make the bean a singleton by removing its scope.");
	}

	private void discover() {
		this.registry.register(CandidateBean.allIn(this.beanFactory));
	}

	private StartupException failure() {
		return catchThrowableOfType(StartupException.class, this::discover);
	}

	private BeanDefinition register(String name, Class<?> type) {
		BeanDefinition definition = BeanDefinitionBuilder.rootBeanDefinition(type).getBeanDefinition();
		this.beanFactory.registerBeanDefinition(name, definition);
		return definition;
	}

	record Put(String value) implements Command<String> {

	}

	record Count() implements Command<Integer> {

	}

	record Clear() implements Command<Void> {

	}

	record Tick() implements Command<String> {

	}

	record Find(String key) implements Query<Optional<String>> {

	}

	static class Other {

		record Put() implements Command<String> {

		}

	}

	static class Store {

		@ReplicatedCommand("store.put")
		String put(Put command) {
			return "put " + command.value();
		}

		@ReplicatedCommand
		int count(Count command, CommandContext context) {
			return 1;
		}

		@ReplicatedCommand("store.clear")
		void clear(Clear command) {
		}

		@ReplicatedQuery
		Optional<String> find(Find query) {
			return Optional.of(query.key());
		}

	}

	static class OtherPutHandler {

		@ReplicatedCommand("other.put")
		String put(Other.Put command) {
			return "";
		}

	}

	abstract static class Base<C extends Command<R>, R> {

		@ReplicatedCommand
		R handle(C command) {
			return result(command);
		}

		abstract R result(C command);

	}

	static class PutFromBase extends Base<Put, String> {

		@Override
		String result(Put command) {
			return command.value();
		}

	}

	static class HiddenHandler implements Runnable {

		@ReplicatedCommand
		public String put(Put command) {
			return "";
		}

		@Override
		public void run() {
		}

	}

	static class FinalHandler {

		@ReplicatedCommand
		final String put(Put command) {
			return "";
		}

	}

	static class NamedLikePut {

		@ReplicatedCommand("Put")
		String tick(Tick command) {
			return "";
		}

	}

	static class SameName {

		@ReplicatedCommand("store.put")
		String tick(Tick command) {
			return "";
		}

	}

	static class SameCommand {

		@ReplicatedCommand("other.put")
		String put(Put command) {
			return "";
		}

	}

}

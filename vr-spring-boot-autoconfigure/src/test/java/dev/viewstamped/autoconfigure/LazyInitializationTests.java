package dev.viewstamped.autoconfigure;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LazyInitializationTests {

	@Test
	void libraryBeansAndBeansThatDeclareMapsAreCreatedEagerly() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withUserConfiguration(Beans.class)
			.run((context) -> {
				assertThat(context.getBeanFactory().getSingletonNames())
					.contains("vrConnectionDetails", ByField.class.getName())
					.doesNotContain("unrelated");
				ReplicatedMaps maps = context.getBean(ReplicaGroup.class).maps();
				assertThat(new String[] { "constructor", "setter", "method" })
					.allSatisfy((name) -> assertThat(maps.find(name)).as(name).isNotNull());
			});
	}

	@ParameterizedTest
	@ValueSource(classes = { BehindInterface.class, BehindFactoryBean.class, BehindJdkProxy.class,
			BehindSuperclass.class, BehindUntypedFactoryBean.class })
	void listenerIsFoundBehindItsDeclaredType(Class<?> configuration) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withUserConfiguration(configuration, Orders.class)
			.run((context) -> {
				context.getBean(Orders.class).place();
				assertThat(context.getBean(Mailer.class).sent().poll(10, TimeUnit.SECONDS)).isNotNull();
			});
	}

	@Test
	void listenerIsFoundBehindASupplierThatDeclaresATypeOfTheJdk() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withBean("mailer", Object.class, OutboxMailer::new, (definition) -> definition.setLazyInit(true))
			.run((context) -> assertThat(context.getBeanFactory().getSingletonNames()).contains("mailer"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Prototype.class, PrototypeFactoryBean.class })
	void listenerThatAppearsOnlyAfterTheStartIsRefused(Class<?> configuration) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(configuration)
			.run((context) -> assertThatThrownBy(() -> context.getBean(Mailer.class))
				.hasStackTraceContaining("declared type does not show"));
	}

	record Placed(int number) {
	}

	static class Orders {

		private final CommandContext context;

		Orders(CommandContext context) {
			this.context = context;
		}

		@ReplicatedCommand("place")
		void place() {
			this.context.publish(new Placed(1));
		}

	}

	interface Mailer {

		void on(Placed event);

		BlockingQueue<Placed> sent();

	}

	static class PlainMailer implements Mailer {

		private final BlockingQueue<Placed> sent = new LinkedBlockingQueue<>();

		@Override
		public void on(Placed event) {
			this.sent.add(event);
		}

		@Override
		public BlockingQueue<Placed> sent() {
			return this.sent;
		}

	}

	static class OutboxMailer extends PlainMailer {

		@Override
		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "OutboxMailer.on")
		public void on(Placed event) {
			super.on(event);
		}

	}

	static class BehindSuperclass {

		@Bean
		PlainMailer mailer() {
			return new OutboxMailer();
		}

	}

	static class BehindUntypedFactoryBean implements FactoryBean<Object> {

		private @Nullable Mailer mailer;

		@Override
		public Object getObject() {
			this.mailer = new OutboxMailer();
			return this.mailer;
		}

		@Override
		public @Nullable Class<?> getObjectType() {
			return (this.mailer != null) ? Mailer.class : null;
		}

	}

	static class PrototypeFactoryBean extends BehindFactoryBean {

		@Override
		public boolean isSingleton() {
			return false;
		}

	}

	static class BehindInterface {

		@Bean
		Mailer mailer() {
			return new OutboxMailer();
		}

	}

	static class BehindJdkProxy {

		@Bean
		@Lazy(false)
		Mailer mailer() {
			return (Mailer) new ProxyFactory(new OutboxMailer()).getProxy();
		}

	}

	static class BehindFactoryBean implements FactoryBean<Mailer> {

		@Override
		public Mailer getObject() {
			return new OutboxMailer();
		}

		@Override
		public Class<?> getObjectType() {
			return Mailer.class;
		}

	}

	static class Prototype {

		@Bean
		@Scope("prototype")
		Mailer mailer() {
			return new OutboxMailer();
		}

	}

	@Lazy
	static class ByConstructor {

		ByConstructor(ReplicatedState state) {
			state.value("constructor", Long.class, 0L);
		}

	}

	static class BySetter {

		@Autowired
		void setState(ObjectProvider<ReplicatedState> state) {
			state.getObject().map("setter", String.class, String.class);
		}

	}

	static class Unrelated {

	}

	static class ByField {

		@Autowired
		ReplicatedState state;

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ ByConstructor.class, BySetter.class, ByField.class })
	static class Beans {

		@Bean
		ReplicatedMap<String, String> byMethod(ReplicatedState state) {
			return state.map("method", String.class, String.class);
		}

		@Bean
		Unrelated unrelated() {
			return new Unrelated();
		}

	}

}

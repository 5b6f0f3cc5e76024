package dev.viewstamped.messaging.autoconfigure;

import java.lang.reflect.Method;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.feature.messaging.Broker;
import dev.viewstamped.messaging.ListenerContainerConfigurer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.amqp.listener.adapter.HandlerAdapter;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.adapter.MessagingMessageListenerAdapter;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

class VrMessagingAutoConfigurationTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(VrMessagingAutoConfiguration.class))
		.withBean(GroupMonitor.class, () -> mock(GroupMonitor.class));

	@Test
	void applicationWithoutBrokersGetsNoBean() {
		this.runner
			.withClassLoader(new FilteredClassLoader("org.springframework.kafka", "jakarta.jms",
					"org.springframework.cloud", "org.springframework.amqp"))
			.run((context) -> assertThat(context.getBeanDefinitionNames())
				.noneMatch((name) -> name.startsWith("vr") || name.contains("Vr")));
	}

	@Test
	void onlyPresentBrokersAreAdapted() {
		this.runner.withClassLoader(new FilteredClassLoader("org.springframework.kafka", "org.springframework.amqp"))
			.run((context) -> assertThat(context).getBeanNames(Broker.class).containsExactly("vrJmsBroker"));
	}

	@Test
	void backsOffForOwnConfigurer() {
		this.runner.withBean(ListenerContainerConfigurer.class, () -> mock(ListenerContainerConfigurer.class))
			.run((context) -> assertThat(context).doesNotHaveBean(Broker.class));
	}

	@Test
	void rabbitContainerStillKnowsHowItsAdapterSettlesMessages() {
		this.runner.run((context) -> {
			Method method = Listeners.class.getDeclaredMethod("now", String.class);
			SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
			MessagingMessageListenerAdapter listener = new MessagingMessageListenerAdapter(new Listeners(), method);
			listener.setHandlerAdapter(new HandlerAdapter(new InvocableHandlerMethod(new Listeners(), method)));
			container.setMessageListener(listener);
			context.getBean(ListenerContainerConfigurer.class).configure(container);
			assertThat(AopUtils.isAopProxy(container.getMessageListener())).isTrue();
			assertThat(container.getMessageListener()).isInstanceOfSatisfying(MessagingMessageListenerAdapter.class,
					(adapter) -> assertThat(adapter.maySettleDelivery()).isFalse());
		});
	}

	@Test
	void unsuitableContainerIsExplained() {
		this.runner.run((context) -> {
			ListenerContainerConfigurer configurer = context.getBean(ListenerContainerConfigurer.class);
			assertThatIllegalArgumentException().isThrownBy(() -> configurer.configure("text"))
				.withMessageContaining("java.lang.String is not a listener container");
			assertThatIllegalArgumentException()
				.isThrownBy(() -> configurer.configure(new DefaultMessageListenerContainer()))
				.withMessageContaining("Set the listener first");
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void listenerWithAsyncIsReported(CapturedOutput output) {
		this.runner.withUserConfiguration(Listeners.class)
			.run((context) -> Awaitility.await()
				.untilAsserted(() -> assertThat(output).contains("Listeners.later is asynchronous")
					.doesNotContain("Listeners.now")));
	}

	@EnableAsync
	static class Listeners {

		@JmsListener(destination = "a")
		void now(String message) {
		}

		@Async
		@JmsListener(destination = "b")
		void later(String message) {
		}

	}

}

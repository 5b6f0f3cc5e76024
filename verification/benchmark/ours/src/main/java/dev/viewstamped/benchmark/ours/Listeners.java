package dev.viewstamped.benchmark.ours;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;

import org.springframework.beans.factory.BeanRegistrar;
import org.springframework.beans.factory.BeanRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Listeners for every change to the replicated map: several fast ones and a slow one.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("benchmark.listeners")
@Import(Listeners.Registrar.class)
class Listeners {

	/**
	 * Registers the configured number of fast listeners, and the slow listener.
	 */
	static final class Registrar implements BeanRegistrar {

		@Override
		public void register(BeanRegistry registry, Environment environment) {
			int count = environment.getRequiredProperty("benchmark.listeners", Integer.class);
			for (int i = 0; i < count; i++) {
				registry.registerBean("listener" + i, Quick.class);
			}
			registry.registerBean(Slow.class);
		}

	}

	/**
	 * Counts changes.
	 */
	static class Quick {

		private final LongAdder changes = new LongAdder();

		@ReplicatedEventListener(map = "values", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, StoredValue> change) {
			this.changes.increment();
		}

	}

	/**
	 * Takes a second for each change.
	 */
	static class Slow {

		@ReplicatedEventListener(map = "values", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, StoredValue> change) throws InterruptedException {
			TimeUnit.SECONDS.sleep(1);
		}

	}

}

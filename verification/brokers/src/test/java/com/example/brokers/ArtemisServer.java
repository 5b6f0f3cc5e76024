package com.example.brokers;

import dev.viewstamped.FreePorts;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;

/**
 * Apache Artemis in this JVM. It moves a message to {@link #DEAD_LETTERS} after its
 * default of ten attempts.
 */
final class ArtemisServer {

	static final String DEAD_LETTERS = "dead";

	private final String url = "tcp://localhost:" + FreePorts.find(24616, 1);

	private final EmbeddedActiveMQ server = new EmbeddedActiveMQ();

	ArtemisServer() throws Exception {
		this.server
			.setConfiguration(new ConfigurationImpl().setPersistenceEnabled(false)
				.setSecurityEnabled(false)
				.setJMXManagementEnabled(false)
				.addAcceptorConfiguration("tcp", this.url)
				.addQueueConfiguration(QueueConfiguration.of(DEAD_LETTERS).setRoutingType(RoutingType.ANYCAST))
				.addAddressSetting("#", new AddressSettings().setDeadLetterAddress(SimpleString.of(DEAD_LETTERS))))
			.start();
	}

	String url() {
		return this.url;
	}

	long messagesIn(String queue) {
		return this.server.getActiveMQServer().locateQueue(queue).getMessageCount();
	}

	void stop() throws Exception {
		this.server.stop();
	}

}
